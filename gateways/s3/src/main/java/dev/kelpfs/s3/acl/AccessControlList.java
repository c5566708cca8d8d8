package dev.kelpfs.s3.acl;

import com.google.protobuf.ByteString;
import com.google.protobuf.InvalidProtocolBufferException;
import com.google.protobuf.ListValue;
import com.google.protobuf.Struct;
import com.google.protobuf.Value;
import com.google.protobuf.util.JsonFormat;
import dev.kelpfs.identity.Identity.Account;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;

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
        return new AccessControlList(owner, List.of(new AclGrant(owner, AclPermission.FULL_CONTROL)));
    }

    /** Parses the attribute, ignoring unknown grants. An empty attribute yields an owner-only ACL. */
    public static AccessControlList parse(String owner, ByteString attribute) {
        if (attribute.isEmpty()) return ofOwner(owner);
        ListValue.Builder list = ListValue.newBuilder();
        try {
            JsonFormat.parser().merge(attribute.toStringUtf8(), list);
        } catch (InvalidProtocolBufferException e) {
            return new AccessControlList(owner, List.of());
        }
        List<AclGrant> grants = new ArrayList<>();
        for (Value each : list.getValuesList()) {
            Struct grantee = field(each.getStructValue(), "Grantee").getStructValue();
            String uri = field(grantee, "URI").getStringValue();
            String name = uri.isEmpty() ? field(grantee, "ID").getStringValue() : uri;
            Arrays.stream(AclPermission.values())
                    .filter(permission -> permission
                            .name()
                            .equals(field(each.getStructValue(), "Permission").getStringValue()))
                    .forEach(permission -> grants.add(new AclGrant(name, permission)));
        }
        return new AccessControlList(owner, grants);
    }

    private static Value field(Struct fields, String name) {
        return fields.getFieldsOrDefault(name, Value.getDefaultInstance());
    }

    /** Returns whether any grant is for all users or all authenticated users. */
    public boolean isPublic() {
        return grants.stream().anyMatch(AclGrant::isPublic);
    }

    /** Returns whether the log delivery group has write permission. */
    public boolean allowsLogDelivery() {
        return grants.stream()
                .anyMatch(grant -> grant.grantee().equals(AclGrant.LOG_DELIVERY)
                        && grant.permission().includes(AclPermission.WRITE));
    }

    /** Returns the ACL as an attribute value. */
    public ByteString toAttribute() {
        ListValue.Builder list = ListValue.newBuilder();
        for (AclGrant grant : grants) {
            Struct grantee = Struct.newBuilder()
                    .putFields("Type", text(grant.isGroup() ? "Group" : "CanonicalUser"))
                    .putFields(grant.isGroup() ? "URI" : "ID", text(grant.grantee()))
                    .build();
            list.addValues(Value.newBuilder()
                    .setStructValue(Struct.newBuilder()
                            .putFields(
                                    "Grantee",
                                    Value.newBuilder().setStructValue(grantee).build())
                            .putFields("Permission", text(grant.permission().name()))));
        }
        try {
            return ByteString.copyFromUtf8(
                    JsonFormat.printer().omittingInsignificantWhitespace().print(list));
        } catch (InvalidProtocolBufferException e) {
            throw new IllegalStateException("cannot serialize strings as JSON", e);
        }
    }

    private static Value text(String text) {
        return Value.newBuilder().setStringValue(text).build();
    }

    /**
     * Returns whether a grant gives the caller a permission. Grants to the owner are ignored, because the owner's
     * permissions come from its identity.
     *
     * @param isAnonymous whether the request is unsigned
     */
    public boolean allows(AclPermission requested, Account caller, boolean isAnonymous) {
        return grants.stream()
                .anyMatch(grant -> !grant.grantee().equals(owner)
                        && grant.permission().includes(requested)
                        && grant.appliesTo(caller, isAnonymous));
    }
}
