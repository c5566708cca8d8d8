package dev.kelpfs.s3.acl;

import com.google.protobuf.ByteString;
import dev.kelpfs.core.json.JsonObject;
import dev.kelpfs.core.json.JsonText;
import dev.kelpfs.core.json.JsonTree;
import dev.kelpfs.identity.Identity.Account;
import java.util.ArrayList;
import java.util.List;
import tools.jackson.databind.JsonNode;

/**
 * The ACL of a bucket or object. Immutable.
 *
 * @param owner the owner's account ID
 */
public record AccessControlList(String owner, List<AclGrant> grants) {
    /** The extended attribute that holds the grants as JSON. */
    public static final String ATTRIBUTE = "Seaweed-X-Amz-Acl";

    public AccessControlList {
        grants = List.copyOf(grants);
    }

    /** Returns an ACL that grants full control to the owner and nothing to anyone else. */
    public static AccessControlList ofOwner(String owner) {
        return new AccessControlList(owner, List.of(new AclGrant(owner, AclGrant.Permission.FULL_CONTROL)));
    }

    /** Parses the attribute, ignoring unknown grants. An empty attribute yields an owner-only ACL. */
    public static AccessControlList parse(String owner, ByteString attribute) {
        if (attribute.isEmpty()) return ofOwner(owner);
        JsonNode list;
        try {
            list = JsonTree.array(attribute.toStringUtf8());
        } catch (IllegalArgumentException e) {
            return new AccessControlList(owner, List.of());
        }
        List<AclGrant> grants = new ArrayList<>();
        for (JsonNode each : list) {
            String uri = each.path("Grantee").path("URI").stringValue("");
            String name = uri.isEmpty() ? each.path("Grantee").path("ID").stringValue("") : uri;
            for (AclGrant.Permission permission : AclGrant.Permission.values()) {
                if (permission.name().equals(each.path("Permission").stringValue("")))
                    grants.add(new AclGrant(name, permission));
            }
        }
        return new AccessControlList(owner, grants);
    }

    /** Returns whether any grant is for all users or all authenticated users. */
    public boolean isPublic() {
        return grants.stream().anyMatch(AclGrant::isPublic);
    }

    /** Returns whether the log delivery group has write permission. */
    public boolean allowsLogDelivery() {
        return grants.stream()
                .anyMatch(grant -> grant.grantee().equals(AclGrant.LOG_DELIVERY)
                        && grant.permission().includes(AclGrant.Permission.WRITE));
    }

    /** Returns the ACL as an attribute value. */
    public ByteString toAttribute() {
        List<String> list = new ArrayList<>();
        for (AclGrant grant : grants) {
            JsonObject grantee = new JsonObject()
                    .put("Type", grant.isGroup() ? "Group" : "CanonicalUser")
                    .put(grant.isGroup() ? "URI" : "ID", grant.grantee());
            list.add(new JsonObject()
                    .raw("Grantee", grantee.toString())
                    .put("Permission", grant.permission().name())
                    .toString());
        }
        return ByteString.copyFromUtf8(JsonText.array(list));
    }

    /**
     * Returns whether a grant gives the caller a permission. Grants to the owner are ignored, because the owner's
     * permissions come from its identity.
     *
     * @param isAnonymous whether the request is unsigned
     */
    public boolean allows(AclGrant.Permission requested, Account caller, boolean isAnonymous) {
        return grants.stream()
                .anyMatch(grant -> !grant.grantee().equals(owner)
                        && grant.permission().includes(requested)
                        && grant.appliesTo(caller, isAnonymous));
    }
}
