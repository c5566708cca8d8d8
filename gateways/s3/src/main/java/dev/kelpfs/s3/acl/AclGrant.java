package dev.kelpfs.s3.acl;

import dev.kelpfs.identity.Identity.Account;

/**
 * One grant in an ACL.
 *
 * @param grantee an account ID or a group URI
 */
public record AclGrant(String grantee, Permission permission) {
    static final String ALL_USERS = "http://acs.amazonaws.com/groups/global/AllUsers";
    static final String AUTHENTICATED_USERS = "http://acs.amazonaws.com/groups/global/AuthenticatedUsers";
    static final String LOG_DELIVERY = "http://acs.amazonaws.com/groups/s3/LogDelivery";

    boolean isGroup() {
        return grantee.startsWith("http://");
    }

    /** Returns whether the grantee is all users or all authenticated users. */
    boolean isPublic() {
        return grantee.equals(ALL_USERS) || grantee.equals(AUTHENTICATED_USERS);
    }

    /**
     * Returns whether this grant applies to the caller.
     *
     * @param isAnonymous whether the request is unsigned
     */
    boolean appliesTo(Account caller, boolean isAnonymous) {
        if (grantee.equals(ALL_USERS)) return true;
        return !isAnonymous && (grantee.equals(AUTHENTICATED_USERS) || grantee.equals(caller.id()));
    }

    /** The permission in a grant, named as in S3. */
    public enum Permission {
        FULL_CONTROL,
        READ,
        WRITE,
        READ_ACP,
        WRITE_ACP;

        boolean includes(Permission requested) {
            return this == requested || this == FULL_CONTROL;
        }
    }
}
