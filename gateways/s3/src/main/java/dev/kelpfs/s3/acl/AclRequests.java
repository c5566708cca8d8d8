package dev.kelpfs.s3.acl;

import dev.kelpfs.identity.Identities;
import dev.kelpfs.identity.Identity.Account;
import dev.kelpfs.identity.ldap.LdapDirectory;
import dev.kelpfs.s3.protocol.HeaderNames;
import dev.kelpfs.s3.protocol.S3Error;
import dev.kelpfs.s3.protocol.XmlElement;
import dev.kelpfs.s3.protocol.XmlWriter;
import io.netty.handler.codec.http.HttpHeaders;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;

/** Parses ACLs from requests and serializes them for responses. Grantees must be accounts of known identities. */
public final class AclRequests {
    private static final int MAX_GRANTS = 100;
    private static final String XSI_TYPE = "xmlns:xsi=\"http://www.w3.org/2001/XMLSchema-instance\" xsi:type=\"%s\"";
    private static final Map<String, AclGrant.Permission> HEADERS = headers();

    private final Supplier<Identities> identities;

    public AclRequests(Supplier<Identities> identities) {
        this.identities = identities;
    }

    private static Map<String, AclGrant.Permission> headers() {
        Map<String, AclGrant.Permission> headers = new LinkedHashMap<>();
        headers.put("x-amz-grant-full-control", AclGrant.Permission.FULL_CONTROL);
        headers.put("x-amz-grant-read", AclGrant.Permission.READ);
        headers.put("x-amz-grant-write", AclGrant.Permission.WRITE);
        headers.put("x-amz-grant-read-acp", AclGrant.Permission.READ_ACP);
        headers.put("x-amz-grant-write-acp", AclGrant.Permission.WRITE_ACP);
        return headers;
    }

    /**
     * Returns the ACL specified by the {@code x-amz-acl} or {@code x-amz-grant-...} headers, or empty if there are
     * none.
     *
     * @param owner the ID of the account that will own the object or bucket
     * @param bucketOwner the ID of the account that owns the bucket
     * @throws dev.kelpfs.s3.protocol.S3Exception if a canned ACL or grantee is unknown
     */
    public Optional<AccessControlList> ofHeaders(HttpHeaders headers, String owner, String bucketOwner) {
        String canned = headers.get("x-amz-acl");
        boolean hasGrants = HeaderNames.anyStartsWith(headers, "x-amz-grant-")
                && HEADERS.keySet().stream().anyMatch(headers::contains);
        if (canned != null && hasGrants) {
            throw S3Error.INVALID_REQUEST.failure("Specifying both Canned ACLs and Header Grants is not allowed");
        }
        if (canned != null) return Optional.of(canned(canned, owner, bucketOwner));
        if (!hasGrants) return Optional.empty();
        List<AclGrant> grants = new ArrayList<>();
        HEADERS.forEach((name, permission) -> headers.getAll(name).stream()
                .flatMap(value -> Arrays.stream(value.split(",")))
                .filter(each -> !each.isBlank())
                .forEach(each -> grants.add(new AclGrant(grantee(each.strip()), permission))));
        return Optional.of(new AccessControlList(owner, grants));
    }

    private static AccessControlList canned(String name, String owner, String bucketOwner) {
        List<AclGrant> grants = new ArrayList<>(List.of(new AclGrant(owner, AclGrant.Permission.FULL_CONTROL)));
        switch (name) {
            case "private" -> {}
            case "public-read" -> grants.add(new AclGrant(AclGrant.ALL_USERS, AclGrant.Permission.READ));
            case "public-read-write" -> {
                grants.add(new AclGrant(AclGrant.ALL_USERS, AclGrant.Permission.READ));
                grants.add(new AclGrant(AclGrant.ALL_USERS, AclGrant.Permission.WRITE));
            }
            case "authenticated-read" ->
                grants.add(new AclGrant(AclGrant.AUTHENTICATED_USERS, AclGrant.Permission.READ));
            case "bucket-owner-read" -> addForBucketOwner(grants, owner, bucketOwner, AclGrant.Permission.READ);
            case "bucket-owner-full-control" ->
                addForBucketOwner(grants, owner, bucketOwner, AclGrant.Permission.FULL_CONTROL);
            case "log-delivery-write" -> {
                grants.add(new AclGrant(AclGrant.LOG_DELIVERY, AclGrant.Permission.WRITE));
                grants.add(new AclGrant(AclGrant.LOG_DELIVERY, AclGrant.Permission.READ_ACP));
            }
            case "aws-exec-read" ->
                throw S3Error.NOT_IMPLEMENTED.failure("aws-exec-read is specific to Amazon EC2 and is not supported");
            default -> throw S3Error.INVALID_ARGUMENT.failure("x-amz-acl must be one of the canned ACLs, got " + name);
        }
        return new AccessControlList(owner, grants);
    }

    private static void addForBucketOwner(
            List<AclGrant> grants, String owner, String bucketOwner, AclGrant.Permission permission) {
        if (!owner.equals(bucketOwner)) grants.add(new AclGrant(bucketOwner, permission));
    }

    /** Parses {@code id="..."}, {@code uri="..."} or {@code emailAddress="..."}. */
    private String grantee(String text) {
        int equals = text.indexOf('=');
        String value = text.substring(equals + 1).replace("\"", "").strip();
        return switch (equals < 0 ? "" : text.substring(0, equals).strip()) {
            case "id" -> requireAccount(value);
            case "uri" -> group(value);
            case "emailAddress" -> ofEmail(value);
            default ->
                throw S3Error.INVALID_ARGUMENT.failure(
                        "a grantee must be id=..., uri=... or emailAddress=..., got " + text);
        };
    }

    private String requireAccount(String id) {
        // Directory users are not stored, so their accounts cannot be looked up.
        if (id.startsWith(LdapDirectory.PROVIDER + "/")
                || identities.get().account(id).isPresent()) return id;
        throw S3Error.INVALID_ARGUMENT.failure("Invalid id: unknown account " + id);
    }

    private String ofEmail(String email) {
        return identities.get().accountOfEmail(email).map(Account::id).orElseThrow(S3Error.UNRESOLVABLE_GRANT::failure);
    }

    private static String group(String uri) {
        if (List.of(AclGrant.ALL_USERS, AclGrant.AUTHENTICATED_USERS, AclGrant.LOG_DELIVERY)
                .contains(uri)) return uri;
        throw S3Error.INVALID_ARGUMENT.failure("Invalid group uri: " + uri);
    }

    /**
     * Parses an {@code AccessControlPolicy} XML document.
     *
     * @param owner the current owner, which the document must not change
     */
    public AccessControlList ofDocument(byte[] document, String owner) {
        XmlElement policy = XmlElement.parse(document, "AccessControlPolicy");
        String named = policy.child("Owner").map(each -> each.text("ID")).orElse("");
        if (!named.isEmpty() && !named.equals(owner))
            throw S3Error.ACCESS_DENIED.failure("the owner cannot be changed");
        XmlElement list = policy.child("AccessControlList").orElseThrow(S3Error.MALFORMED_XML::failure);
        if (list.children("Grant").size() > MAX_GRANTS)
            throw S3Error.MALFORMED_XML.failure("an ACL can have at most " + MAX_GRANTS + " grants");
        List<AclGrant> grants = new ArrayList<>();
        for (XmlElement grant : list.children("Grant")) {
            XmlElement grantee = grant.child("Grantee").orElseThrow(S3Error.MALFORMED_XML::failure);
            String name = grantee.child("URI").isPresent()
                    ? group(grantee.text("URI"))
                    : grantee.child("EmailAddress").isPresent()
                            ? ofEmail(grantee.text("EmailAddress"))
                            : requireAccount(grantee.text("ID"));
            AclGrant.Permission permission = Arrays.stream(AclGrant.Permission.values())
                    .filter(each -> each.name().equals(grant.text("Permission")))
                    .findFirst()
                    .orElseThrow(S3Error.MALFORMED_XML::failure);
            grants.add(new AclGrant(name, permission));
        }
        return new AccessControlList(owner, grants);
    }

    /** Returns an ACL as an {@code AccessControlPolicy} XML document. */
    public XmlWriter document(AccessControlList list) {
        XmlWriter xml = XmlWriter.document("AccessControlPolicy");
        xml.open("Owner")
                .text("ID", list.owner())
                .text("DisplayName", displayName(list.owner()))
                .close();
        xml.open("AccessControlList");
        for (AclGrant grant : list.grants()) {
            xml.open("Grant");
            if (grant.isGroup()) {
                xml.open("Grantee", XSI_TYPE.formatted("Group"))
                        .text("URI", grant.grantee())
                        .close();
            } else {
                xml.open("Grantee", XSI_TYPE.formatted("CanonicalUser"))
                        .text("ID", grant.grantee())
                        .text("DisplayName", displayName(grant.grantee()))
                        .close();
            }
            xml.text("Permission", grant.permission().name()).close();
        }
        return xml.close();
    }

    /**
     * Writes an account's ID and display name. The name falls back to the ID if no identity belongs to the account.
     *
     * @param element the element name, such as {@code Owner}
     */
    public void describe(XmlWriter xml, String element, String account) {
        String id = account.isEmpty() ? "anonymous" : account;
        xml.open(element).text("ID", id).text("DisplayName", displayName(id)).close();
    }

    private String displayName(String account) {
        return identities.get().account(account).map(Account::displayName).orElse(account);
    }
}
