package dev.kelpfs.identity.action;

import dev.kelpfs.identity.protocol.ResponseDocument;
import dev.kelpfs.identity.stored.IamAccount;
import dev.kelpfs.identity.stored.IamFiles;
import dev.kelpfs.identity.stored.RecordKind;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** Implements GetAccountSummary: an account's user, group, role and policy counts, and their quotas. */
record AccountSummary(IamFiles files) {
    /** Nominal quota reported for the default account. That account has no limit, but tools expect a number. */
    private static final int NOMINAL_QUOTA = 100_000;

    private static final Map<String, Integer> LIMITS = Map.of(
            "AccessKeysPerUserQuota",
            AccessKeys.MAX_KEYS_PER_USER,
            "GroupsPerUserQuota",
            Groups.MAX_GROUPS_PER_USER,
            "AttachedPoliciesPerUserQuota",
            EntityPolicies.MAX_ATTACHED,
            "VersionsPerPolicyQuota",
            ManagedPolicies.MAX_VERSIONS);

    void get(Call call, ResponseDocument response) throws IOException {
        Map<String, Integer> all = new TreeMap<>(LIMITS);
        int quota = files.account().separate().isEmpty() ? NOMINAL_QUOTA : IamAccount.MAX_RECORDS;
        for (String each : List.of("UsersQuota", "GroupsQuota", "RolesQuota", "PoliciesQuota")) all.put(each, quota);
        all.put("Users", count(RecordKind.USERS));
        all.put("Groups", count(RecordKind.GROUPS));
        all.put("Roles", count(RecordKind.ROLES));
        all.put("Policies", count(RecordKind.POLICIES));
        all.put("Providers", count(RecordKind.PROVIDERS));
        response.open(
                "SummaryMap",
                map -> all.forEach((key, value) ->
                        map.open("entry", entry -> entry.text("key", key).text("value", value))));
    }

    private int count(RecordKind<?> kind) throws IOException {
        int[] found = {0};
        files.list(kind, "", record -> found[0]++ >= 0);
        return found[0];
    }
}
