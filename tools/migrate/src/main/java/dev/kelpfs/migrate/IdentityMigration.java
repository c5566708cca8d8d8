package dev.kelpfs.migrate;

import dev.kelpfs.core.json.JsonObject;
import dev.kelpfs.migrate.Report.Count;
import java.io.IOException;
import java.time.Instant;
import java.time.format.DateTimeParseException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import tools.jackson.databind.JsonNode;

/**
 * Imports the contents of MinIO's IAM archive. A user is left out if any of its policies or groups is, because the
 * missing policy could be the one that denies. Not thread-safe.
 */
final class IdentityMigration {
    private static final String FULL_ACCESS = "arn:aws:iam::aws:policy/AmazonS3FullAccess";

    private final IamArchive archive;
    private final String rootUser;
    private final Endpoint target;
    private final Report report;
    private final Map<String, MinioPolicy> policies = new TreeMap<>();
    private final Set<String> failedPolicies = new HashSet<>();
    private final Set<String> importedUsers = new HashSet<>();

    IdentityMigration(IamArchive archive, String rootUser, Endpoint target, Report report) {
        this.archive = archive;
        this.rootUser = rootUser;
        this.target = target;
        this.report = report;
    }

    void run() throws IOException {
        for (Map.Entry<String, JsonNode> each : archive.all("policies").entrySet()) {
            MinioPolicy policy = MinioPolicy.of(each.getValue());
            policies.put(each.getKey(), policy);
            if (store("Policy", "policy", each.getKey(), Map.of("PolicyDocument", policy.document())))
                report.add(Count.POLICIES, 1);
            else failedPolicies.add(each.getKey());
        }
        Map<String, JsonNode> users = archive.all("users");
        Map<String, JsonNode> groups = archive.all("groups");
        Map<String, List<String>> ofUsers = archive.mappings("user_mappings");
        Map<String, List<String>> ofGroups = archive.mappings("group_mappings");
        // Users start without keys, so that no key is valid before the groups that restrict it exist. Groups list only
        // imported users, because another user with a member's name must not get their policies.
        Set<String> complete = new TreeSet<>();
        for (String name : users.keySet()) {
            if (store("User", "user", name, Map.of())) complete.add(name);
        }
        Set<String> reserved = Set.copyOf(complete);
        for (Map.Entry<String, JsonNode> group : groups.entrySet()) {
            String name = group.getKey();
            List<String> members = group.getValue()
                    .path("members")
                    .valueStream()
                    .map(member -> member.stringValue(""))
                    .filter(reserved::contains)
                    .toList();
            JsonObject record = new JsonObject().put("members", members).put("disabled", isDisabled(group.getValue()));
            if (store("Group", name, record, ofGroups.getOrDefault(name, List.of()))) continue;
            for (String member : members) {
                if (complete.remove(member)) report.failed("user " + member, "its group " + name + " is missing");
            }
        }
        for (Map.Entry<String, JsonNode> user : users.entrySet()) {
            String name = user.getKey();
            JsonObject record = new JsonObject()
                    .raw("credentials", "[" + credential(name, user.getValue()) + "]")
                    .put("disabled", isDisabled(user.getValue()));
            if (complete.contains(name) && store("User", name, record, ofUsers.getOrDefault(name, List.of())))
                importedUsers.add(name);
        }
        for (Map.Entry<String, JsonNode> account : archive.all("svcaccts").entrySet())
            importServiceAccount(account.getKey(), account.getValue());
        Map<String, List<String>> external = new TreeMap<>(archive.mappings("stsuser_mappings"));
        external.putAll(ofUsers);
        external.putAll(ofGroups);
        external.forEach((name, attached) -> {
            if (users.containsKey(name) || groups.containsKey(name) || attached.isEmpty()) return;
            report.failed(
                    "policies " + attached + " of " + name,
                    "it is not in the archive; an LDAP user or group needs an [ldap.grant] section");
        });
    }

    private static boolean isDisabled(JsonNode record) {
        return !Set.of("", "enabled", "on").contains(record.path("status").stringValue(""));
    }

    private static String credential(String accessKey, JsonNode holder) {
        return JsonObject.of(json -> json.put("accessKey", accessKey)
                .put("secretKey", holder.path("secretKey").stringValue(""))
                .put("status", "Active"));
    }

    private void importServiceAccount(String key, JsonNode account) throws IOException {
        String subject = "service account " + key;
        String parent = account.path("parent").stringValue("");
        // The root user is not in the archive. Its keys need an owner with access to all buckets.
        boolean isOfRoot = !parent.isEmpty() && parent.equals(rootUser);
        if (isOfRoot) {
            parent = "minio-root";
            if (!importedUsers.contains(parent) && store("User", parent, new JsonObject(), List.of(FULL_ACCESS)))
                importedUsers.add(parent);
        }
        if (!importedUsers.contains(parent)) {
            report.failed(subject, "its user " + parent + " was not imported");
            return;
        }
        long expiration;
        try {
            expiration = Math.max(
                    0,
                    Instant.parse(account.path("expiration").stringValue(Instant.EPOCH.toString()))
                            .getEpochSecond());
        } catch (DateTimeParseException e) {
            report.failed(subject, "its expiration is not a time");
            return;
        }
        Map<String, String> form = new HashMap<>(Map.of("Parent", parent));
        form.put(
                "Record",
                new JsonObject()
                        .raw("credential", credential(key, account))
                        .put(
                                "description",
                                (account.path("name").stringValue("") + " "
                                                + account.path("description").stringValue(""))
                                        .strip())
                        .put("expiration", expiration)
                        .put("disabled", isDisabled(account))
                        .toString());
        MinioPolicy.ofServiceAccount(account.path("sessionPolicy"))
                .ifPresent(limit -> form.put("PolicyDocument", limit.document()));
        if (store("ServiceAccount", "service account", key, form)) report.add(Count.SERVICE_ACCOUNTS, 1);
    }

    /** Stores a user or group with its policies. As in MinIO, the name of a policy that does not exist has no effect. */
    private boolean store(String type, String name, JsonObject record, List<String> attached) throws IOException {
        String label = type.toLowerCase(Locale.ROOT);
        List<String> names = new ArrayList<>();
        for (String policy : attached) {
            if (failedPolicies.contains(policy)) {
                report.failed(label + " " + name, "its policy " + policy + " is missing");
                return false;
            }
            MinioPolicy known = policies.get(policy);
            if (known != null || policy.equals(FULL_ACCESS)) names.add(policy);
            if (known != null && known.allowsAdministration())
                report.note(label + " " + name + " loses the admin: and kms: actions of " + policy
                        + "; Kelp's administrators have AdministratorAccess");
        }
        boolean isStored = store(
                type,
                label,
                name,
                Map.of("Record", record.put("policyNames", names).toString()));
        if (isStored) report.add(type.equals("Group") ? Count.GROUPS : Count.USERS, 1);
        return isStored;
    }

    private boolean store(String type, String label, String name, Map<String, String> parameters) throws IOException {
        Map<String, String> form = new HashMap<>(parameters);
        form.put("Name", name);
        try {
            target.call(Call.iam("Import" + type, form));
            return true;
        } catch (RejectedException e) {
            if (e.isTransient() || e.is(target, 403, 501)) throw e;
            report.failed(label + " " + name, e);
            return false;
        }
    }
}
