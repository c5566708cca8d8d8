package dev.kelpfs.iceberg.access;

import dev.kelpfs.core.json.JsonObject;
import dev.kelpfs.http.Request;
import dev.kelpfs.identity.Identities;
import dev.kelpfs.identity.Role;
import dev.kelpfs.identity.policy.Policy.Decision;
import dev.kelpfs.identity.policy.PolicyRequest;
import dev.kelpfs.identity.policy.PolicySet;
import dev.kelpfs.identity.stored.StoredIdentities.SignedSession;
import dev.kelpfs.s3.table.TableContext;
import dev.kelpfs.tables.TableException.Reason;
import dev.kelpfs.wire.kelp.IamSession;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * Issues sessions that have the caller's own S3 permissions, reduced to the files of one table. Thread-safe.
 *
 * <p>Source: docs/design/tables.md, Vended credentials.
 */
public final class VendedCredentials {
    private static final String LIST = "s3:ListBucket";
    private static final List<String> READS = List.of("s3:GetObject", LIST);
    private static final List<String> WRITES =
            List.of("s3:PutObject", "s3:DeleteObject", "s3:AbortMultipartUpload", "s3:ListMultipartUploadParts");
    private static final String ALLOW_ALL =
            policy(List.of(statement("Allow", json -> json.put("Action", "*").put("Resource", "*"))));

    private final TableContext context;

    public VendedCredentials(TableContext context) {
        this.context = context;
    }

    /**
     * Returns the client properties for reaching a table's files.
     *
     * @param locations the keys of the table's directories; at least one
     */
    public Map<String, String> issue(
            Request request, Caller caller, String bucket, List<String> locations, boolean mayWrite)
            throws IOException {
        List<String> prefixes = locations.stream().map(key -> key + "/*").toList();
        String bucketArn = "arn:aws:s3:::" + bucket;
        List<String> objects =
                prefixes.stream().map(prefix -> bucketArn + "/" + prefix).toList();
        List<String> actions = Stream.concat(READS.stream(), mayWrite ? WRITES.stream() : Stream.empty())
                .filter(action ->
                        isAllowedByRole(caller, action, action.equals(LIST) ? List.of(bucketArn) : objects, prefixes))
                .toList();
        if (actions.isEmpty())
            throw Reason.FORBIDDEN.failure(
                    "Role " + context.settings().role() + " allows no access to the table's files");
        String onlyPrefixes = JsonObject.of(
                json -> json.raw("StringNotLike", JsonObject.of(keys -> keys.put("s3:prefix", prefixes))));
        // The policies of a session add up, so only a Deny narrows those that it already has.
        String limit = policy(List.of(
                statement("Deny", json -> json.put("NotAction", actions).put("Resource", "*")),
                statement("Deny", json -> json.put("NotAction", LIST).put("NotResource", objects)),
                statement("Deny", json -> json.put("Action", LIST).put("NotResource", bucketArn)),
                statement(
                        "Deny",
                        json -> json.put("Action", LIST).put("Resource", "*").raw("Condition", onlyPrefixes))));
        IamSession parent = caller.session();
        long now = context.clock().instant().getEpochSecond();
        long expires = now + context.settings().credentialLifetime().toSeconds();
        boolean isRenewable = parent.getExpires() == 0 || parent.containsClaims(Callers.OAUTH_CLAIM);
        IamSession.Builder session = parent.toBuilder()
                .removeClaims(Callers.OAUTH_CLAIM)
                .addPolicies(limit)
                .setIssued(Callers.issued(parent, now))
                .setExpires(isRenewable ? expires : Math.min(expires, parent.getExpires()));
        if (caller.identity().principal().limits().isEmpty()) session.addPolicies(ALLOW_ALL);
        SignedSession signed = context.identities().sign(session);
        Map<String, String> properties = new TreeMap<>(endpoint(request));
        properties.put("s3.access-key-id", signed.key().id());
        properties.put("s3.secret-access-key", signed.key().secret());
        properties.put("s3.session-token", signed.token());
        properties.put(
                "s3.session-token-expires-at-ms", Long.toString(signed.expires().toEpochMilli()));
        return properties;
    }

    /** Returns the client properties that locate the S3 gateway. */
    public Map<String, String> endpoint(Request request) {
        // ClickHouse needs the slash, and Iceberg's Java client reads the region only from client.region.
        return Map.of(
                "s3.endpoint", context.endpoint().apply(request) + "/",
                "s3.path-style-access", "true",
                "s3.region", "us-east-1",
                "client.region", "us-east-1");
    }

    private boolean isAllowedByRole(Caller caller, String action, List<String> resources, List<String> prefixes) {
        String name = context.settings().role();
        if (name.isEmpty()) return true;
        Identities identities = context.identities().get();
        Role role = identities
                .role(name)
                .or(() -> identities.roleOf(name))
                .orElseThrow(() ->
                        Reason.FORBIDDEN.failure("Role " + name + " of -s3.iceberg.credentialRole does not exist"));
        PolicySet policies = new PolicySet(role.policies());
        Function<String, List<String>> keys =
                key -> key.equals("s3:prefix") ? prefixes : caller.keys().apply(key);
        return resources.stream()
                .allMatch(resource ->
                        policies.decide(new PolicyRequest(List.of(), action, resource, keys)) == Decision.ALLOW);
    }

    private static String statement(String effect, Consumer<JsonObject> members) {
        return JsonObject.of(json -> members.accept(json.put("Effect", effect)));
    }

    private static String policy(List<String> statements) {
        return JsonObject.of(
                json -> json.put("Version", "2012-10-17").raw("Statement", "[" + String.join(",", statements) + "]"));
    }
}
