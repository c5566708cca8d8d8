package dev.kelpfs.identity.action;

import static java.util.Map.entry;

import com.google.protobuf.Message;
import dev.kelpfs.identity.ActionKind;
import dev.kelpfs.identity.protocol.ResponseDocument;
import dev.kelpfs.identity.protocol.Service;
import dev.kelpfs.identity.provider.ProviderTokens;
import dev.kelpfs.identity.stored.IamFiles;
import dev.kelpfs.identity.stored.NewKeys;
import dev.kelpfs.identity.stored.StoredIdentities;
import java.io.IOException;
import java.time.InstantSource;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;

/** The IAM and STS actions of one account, keyed by action name. Thread-safe. */
final class AccountActions {
    private final IamFiles files;
    private final Map<String, Action> ofIam;
    private final Map<String, Action> ofSts;

    /** Runs an action that has already been authorized. */
    @FunctionalInterface
    interface Action {
        void run(Call call, ResponseDocument answer) throws IOException;
    }

    /**
     * Dependencies shared by the actions of all accounts.
     *
     * @param kinds see {@link IamApi}
     * @param tokens see {@link IamApi}
     */
    record Common(
            StoredIdentities identities, InstantSource clock, NewKeys newKeys, Function<String, Optional<ActionKind>> kinds,
            ProviderTokens tokens) {}

    AccountActions(IamFiles files, Common common) {
        this.files = files;
        StoredIdentities identities = common.identities;
        Users users = new Users(files, identities, common.newKeys, common.clock);
        Map<String, Action> all = new HashMap<>(
                ofUsers(users, new AccessKeys(files, users, identities, common.newKeys, common.clock)));
        Groups groups = new Groups(files, users, common.newKeys, common.clock);
        ManagedPolicies policies = new ManagedPolicies(files, common.newKeys, common.clock);
        Roles roles = new Roles(files, identities, common.newKeys, common.clock);
        all.putAll(ofGroups(groups));
        all.putAll(ofPolicies(policies));
        all.putAll(ofRoles(roles));
        all.putAll(ofHolders("User", HeldPolicies.users(files)));
        all.putAll(ofHolders("Group", HeldPolicies.groups(files)));
        all.putAll(ofHolders("Role", HeldPolicies.roles(files)));
        all.putAll(ofAbsent());
        Simulation simulation = new Simulation(identities, common.kinds, files.account());
        all.put("SimulatePrincipalPolicy", simulation::ofPrincipal);
        all.put("SimulateCustomPolicy", simulation::ofPolicies);
        all.put("GetAccountSummary", new AccountSummary(files)::get);
        all.put("GetAccountAuthorizationDetails", new AccountDetails(files, users, groups, roles, policies)::get);
        Sessions sessions = new Sessions(identities, common.clock);
        Providers providers = new Providers(files, common.clock);
        all.putAll(ofProviders(providers));
        ofIam = Map.copyOf(all);
        WebIdentities web = new WebIdentities(sessions, providers, common.tokens);
        ofSts = Map.ofEntries(
                entry("GetCallerIdentity", sessions::callerIdentity),
                entry("AssumeRole", sessions::assumeRole),
                entry("AssumeRoleWithWebIdentity", web::assumeRole),
                entry("GetSessionToken", sessions::sessionToken),
                entry("GetFederationToken", sessions::federationToken));
    }

    Optional<Action> find(Service service, String name) {
        return Optional.ofNullable((service == Service.IAM ? ofIam : ofSts).get(name));
    }

    IamFiles files() {
        return files;
    }

    private static Map<String, Action> ofAbsent() {
        return Map.ofEntries(
                entry("ListMFADevices", (call, answer) -> Absent.list(answer, "MFADevices")),
                entry("ListVirtualMFADevices", (call, answer) -> Absent.list(answer, "VirtualMFADevices")),
                entry("ListSSHPublicKeys", (call, answer) -> Absent.list(answer, "SSHPublicKeys")),
                entry("ListSigningCertificates", (call, answer) -> Absent.list(answer, "Certificates")),
                entry("ListServiceSpecificCredentials", (call, answer) -> Absent.list(answer, "ServiceSpecificCredentials")),
                entry("ListInstanceProfilesForRole", (call, answer) -> Absent.list(answer, "InstanceProfiles")),
                entry("ListAccountAliases", (call, answer) -> Absent.list(answer, "AccountAliases")),
                entry("GetLoginProfile", Absent::loginProfile), entry("DeleteLoginProfile", Absent::loginProfile));
    }

    private static Map<String, Action> ofUsers(Users users, AccessKeys keys) {
        return Map.ofEntries(
                entry("CreateUser", users::create), entry("GetUser", users::get), entry("UpdateUser", users::update),
                entry("DeleteUser", users::delete), entry("ListUsers", users::list), entry("TagUser", users::tag),
                entry("UntagUser", users::untag), entry("ListUserTags", users::tags),
                entry("CreateAccessKey", keys::create), entry("ListAccessKeys", keys::list), entry("UpdateAccessKey", keys::update),
                entry("GetAccessKeyLastUsed", keys::lastUsed),
                entry("DeleteAccessKey", keys::delete));
    }

    private static Map<String, Action> ofGroups(Groups groups) {
        return Map.ofEntries(
                entry("CreateGroup", groups::create), entry("GetGroup", groups::get), entry("UpdateGroup", groups::update),
                entry("DeleteGroup", groups::delete), entry("ListGroups", groups::list), entry("AddUserToGroup", groups::add),
                entry("RemoveUserFromGroup", groups::remove), entry("ListGroupsForUser", groups::listOfUser));
    }

    private static Map<String, Action> ofPolicies(ManagedPolicies policies) {
        return Map.ofEntries(
                entry("CreatePolicy", policies::create), entry("GetPolicy", policies::get), entry("ListPolicies", policies::list),
                entry("DeletePolicy", policies::delete), entry("ListEntitiesForPolicy", policies::entities),
                entry("CreatePolicyVersion", policies::createVersion), entry("GetPolicyVersion", policies::getVersion),
                entry("ListPolicyVersions", policies::listVersions), entry("DeletePolicyVersion", policies::deleteVersion),
                entry("SetDefaultPolicyVersion", policies::setDefaultVersion));
    }

    private static Map<String, Action> ofProviders(Providers providers) {
        return Map.ofEntries(
                entry("CreateOpenIDConnectProvider", providers::create), entry("GetOpenIDConnectProvider", providers::get),
                entry("ListOpenIDConnectProviders", providers::list), entry("DeleteOpenIDConnectProvider", providers::delete),
                entry("AddClientIDToOpenIDConnectProvider", providers::addClient),
                entry("RemoveClientIDFromOpenIDConnectProvider", providers::removeClient),
                entry("UpdateOpenIDConnectProviderThumbprint", providers::updateThumbprints),
                entry("TagOpenIDConnectProvider", providers::tag), entry("UntagOpenIDConnectProvider", providers::untag),
                entry("ListOpenIDConnectProviderTags", providers::tags));
    }

    private static Map<String, Action> ofRoles(Roles roles) {
        return Map.ofEntries(
                entry("CreateRole", roles::create), entry("GetRole", roles::get), entry("ListRoles", roles::list),
                entry("UpdateRole", roles::update), entry("UpdateRoleDescription", roles::updateDescription),
                entry("UpdateAssumeRolePolicy", roles::updateTrust), entry("DeleteRole", roles::delete), entry("TagRole", roles::tag),
                entry("UntagRole", roles::untag), entry("ListRoleTags", roles::tags));
    }

    private static Map<String, Action> ofHolders(String word, HeldPolicies<? extends Message> policies) {
        return Map.ofEntries(
                entry("Attach" + word + "Policy", policies::attach), entry("Detach" + word + "Policy", policies::detach),
                entry("ListAttached" + word + "Policies", policies::listAttached), entry("Put" + word + "Policy", policies::put),
                entry("Get" + word + "Policy", policies::get), entry("Delete" + word + "Policy", policies::delete),
                entry("List" + word + "Policies", policies::list));
    }
}
