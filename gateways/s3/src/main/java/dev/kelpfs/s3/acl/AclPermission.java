package dev.kelpfs.s3.acl;

/** The permission in a grant, named as in S3. */
public enum AclPermission {
    FULL_CONTROL,
    READ,
    WRITE,
    READ_ACP,
    WRITE_ACP;

    boolean includes(AclPermission requested) {
        return this == requested || this == FULL_CONTROL;
    }
}
