package dev.kelpfs.identity.action;

import dev.kelpfs.identity.BuiltInPolicies;
import dev.kelpfs.identity.protocol.IamError;
import dev.kelpfs.identity.protocol.ResponseDocument;
import dev.kelpfs.identity.stored.IamFiles;
import dev.kelpfs.identity.stored.InlinePolicies;
import dev.kelpfs.identity.stored.RecordKind;
import dev.kelpfs.identity.stored.StoredRecord;
import dev.kelpfs.wire.iam.Group;
import dev.kelpfs.wire.iam.Identity;
import dev.kelpfs.wire.iam.Policy;
import dev.kelpfs.wire.kelp.IamRole;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;

/**
 * Implements GetAccountAuthorizationDetails, which lists all users, groups, roles and policies of an account with their
 * details. Used by tools that audit permissions.
 */
record AccountDetails(IamFiles files, Users users, Groups groups, Roles roles, ManagedPolicies policies) {
    private static final String USERS = "UserDetailList";
    private static final String GROUPS = "GroupDetailList";
    private static final String ROLES = "RoleDetailList";
    private static final String POLICIES = "Policies";
    private static final List<String> LISTS = List.of(USERS, GROUPS, ROLES, POLICIES);
    private static final List<String> FILTERS =
            List.of("User", "Group", "Role", "LocalManagedPolicy", "AWSManagedPolicy");

    /**
     * An element of one of the result lists.
     *
     * @param filter the {@code Filter} value that selects this kind of item
     * @param sortKey the item's position across all pages
     */
    private record Item(String list, String filter, String sortKey, Consumer<ResponseDocument> content) {}

    /** All records of the account; each page returns a subset. */
    private record Account(
            List<StoredRecord<Identity>> users,
            List<StoredRecord<Group>> groups,
            List<StoredRecord<IamRole>> roles,
            List<StoredRecord<Policy>> policies,
            Map<String, Map<String, String>> userInlinePolicies,
            Map<String, Map<String, String>> groupInlinePolicies) {
        int attachments(String policy) {
            long userCount = users.stream()
                    .filter(user -> user.record().getPolicyNamesList().contains(policy))
                    .count();
            long groupCount = groups.stream()
                    .filter(group -> group.record().getPolicyNamesList().contains(policy))
                    .count();
            long roleCount = roles.stream()
                    .filter(role -> role.record().getPolicyNamesList().contains(policy))
                    .count();
            return Math.toIntExact(userCount + groupCount + roleCount);
        }
    }

    void get(Call call, ResponseDocument response) throws IOException {
        List<String> filters = call.form().texts("Filter");
        for (String each : filters) {
            if (!FILTERS.contains(each)) {
                throw IamError.VALIDATION_ERROR.failure(
                        "Filter must be one of " + String.join(", ", FILTERS) + ", got \"" + each + "\"");
            }
        }
        List<Item> items = items(read()).stream()
                .filter(item -> filters.isEmpty() || filters.contains(item.filter))
                .toList();
        ResultPage<Item> page = ResultPage.of(items, Item::sortKey, call.form());
        for (String list : LISTS) {
            response.list(
                    list,
                    page.items().stream().filter(item -> item.list.equals(list)).toList(),
                    (member, item) -> item.content.accept(member));
        }
        page.end(response);
    }

    private Account read() throws IOException {
        List<StoredRecord<Identity>> allUsers = new ArrayList<>();
        List<StoredRecord<Group>> allGroups = new ArrayList<>();
        List<StoredRecord<IamRole>> allRoles = new ArrayList<>();
        List<StoredRecord<Policy>> allPolicies = new ArrayList<>();
        files.list(RecordKind.USERS, "", allUsers::add);
        files.list(RecordKind.GROUPS, "", allGroups::add);
        files.list(RecordKind.ROLES, "", allRoles::add);
        files.list(RecordKind.POLICIES, "", allPolicies::add);
        BuiltInPolicies.ALL.keySet().forEach(arn -> allPolicies.add(ManagedPolicies.builtIn(arn)));
        return files.change(transaction -> new Account(
                allUsers,
                allGroups,
                allRoles,
                allPolicies,
                InlinePolicies.OF_USERS.of(
                        transaction, allUsers.stream().map(StoredRecord::name).toList()),
                InlinePolicies.OF_GROUPS.of(
                        transaction, allGroups.stream().map(StoredRecord::name).toList())));
    }

    private List<Item> items(Account all) {
        Map<String, String> arns = new HashMap<>();
        all.policies.forEach(policy -> arns.put(policy.name(), policies.arnOf(policy)));
        List<Item> items = new ArrayList<>();
        for (StoredRecord<Identity> user : all.users) {
            List<String> memberOf = all.groups.stream()
                    .filter(group -> group.record().getMembersList().contains(user.name()))
                    .map(StoredRecord::name)
                    .toList();
            items.add(new Item(USERS, "User", "1/" + user.name(), member -> {
                users.write(member, user, true);
                writeInline(member, "UserPolicyList", all.userInlinePolicies.getOrDefault(user.name(), Map.of()));
                writeAttached(member.texts("GroupList", memberOf), user.record().getPolicyNamesList(), arns);
            }));
        }
        for (StoredRecord<Group> group : all.groups) {
            items.add(new Item(GROUPS, "Group", "2/" + group.name(), member -> {
                groups.write(member, group);
                writeInline(member, "GroupPolicyList", all.groupInlinePolicies.getOrDefault(group.name(), Map.of()));
                writeAttached(member, group.record().getPolicyNamesList(), arns);
            }));
        }
        for (StoredRecord<IamRole> role : all.roles) {
            items.add(new Item(ROLES, "Role", "3/" + role.name(), member -> {
                roles.write(member, role, true);
                writeInline(
                        member.texts("InstanceProfileList", List.of()),
                        "RolePolicyList",
                        role.record().getInlinePoliciesMap());
                writeAttached(member, role.record().getPolicyNamesList(), arns);
            }));
        }
        for (StoredRecord<Policy> policy : all.policies) {
            boolean isBuiltIn = BuiltInPolicies.ALL.containsKey(policy.name());
            items.add(new Item(
                    POLICIES,
                    isBuiltIn ? "AWSManagedPolicy" : "LocalManagedPolicy",
                    (isBuiltIn ? "5/" : "4/") + policy.name(),
                    member -> policies.writeDetails(member, policy, all.attachments(policy.name()))));
        }
        return items;
    }

    private static void writeInline(ResponseDocument response, String list, Map<String, String> documents) {
        response.list(
                list,
                documents.entrySet(),
                (member, policy) -> member.text("PolicyName", policy.getKey())
                        .text(PolicyText.DOCUMENT, PolicyText.encoded(policy.getValue())));
    }

    /**
     * Writes the attached policies, skipping any that have been deleted.
     *
     * @param arns policy ARNs, keyed by the name stored in the user, group or role record
     */
    private static void writeAttached(ResponseDocument response, List<String> names, Map<String, String> arns) {
        response.list(
                "AttachedManagedPolicies",
                names.stream().filter(arns::containsKey).toList(),
                (member, name) -> member.text("PolicyName", name.substring(name.lastIndexOf('/') + 1))
                        .text("PolicyArn", arns.getOrDefault(name, "")));
    }
}
