package dev.kelpfs.identity.action;

import static java.util.Map.entry;

import com.google.protobuf.Message;
import dev.kelpfs.identity.ActionKind;
import dev.kelpfs.identity.ldap.LdapDirectory;
import dev.kelpfs.identity.protocol.ResponseDocument;
import dev.kelpfs.identity.protocol.Service;
import dev.kelpfs.identity.provider.ProviderTokens;
import dev.kelpfs.identity.stored.CredentialGenerator;
import dev.kelpfs.identity.stored.IamFiles;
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
    private final Map<String, Action> iamActions;
    private final Map<String, Action> stsActions;

    /** Runs an action that has already been authorized. */
    @FunctionalInterface
    interface Action {
        void run(Call call, ResponseDocument response) throws IOException;
    }

    /**
     * Dependencies shared by the actions of all accounts.
     *
     * @param kinds maps a policy action to the corresponding identity action
     * @param tokens verifies tokens issued by identity providers
     */
    record Dependencies(
            StoredIdentities identities,
            InstantSource clock,
            CredentialGenerator newKeys,
            Function<String, Optional<ActionKind>> kinds,
            ProviderTokens tokens,
            Optional<LdapDirectory> directory) {}

    AccountActions(IamFiles files, Dependencies dependencies) {
        this.files = files;
        StoredIdentities identities = dependencies.identities;
        Users users = new Users(files, identities, dependencies.newKeys, dependencies.clock);
        Map<String, Action> all = new HashMap<>(
                userActions(users, new AccessKeys(files, users, identities, dependencies.newKeys, dependencies.clock)));
        Groups groups = new Groups(files, users, dependencies.newKeys, dependencies.clock);
        ManagedPolicies policies = new ManagedPolicies(files, dependencies.newKeys, dependencies.clock);
        Roles roles = new Roles(files, identities, dependencies.newKeys, dependencies.clock);
        all.putAll(groupActions(groups));
        all.putAll(policyActions(policies));
        all.putAll(roleActions(roles));
        all.putAll(holderActions("User", EntityPolicies.users(files)));
        all.putAll(holderActions("Group", EntityPolicies.groups(files)));
        all.putAll(holderActions("Role", EntityPolicies.roles(files)));
        all.putAll(stubActions());
        all.putAll(new IdentityImport(files, identities, dependencies.newKeys).actions());
        Simulation simulation = new Simulation(identities, dependencies.kinds, files.account());
        all.put("SimulatePrincipalPolicy", simulation::simulatePrincipal);
        all.put("SimulateCustomPolicy", simulation::simulatePolicies);
        all.put("GetAccountSummary", new AccountSummary(files)::get);
        all.put("GetAccountAuthorizationDetails", new AccountDetails(files, users, groups, roles, policies)::get);
        Sessions sessions = new Sessions(identities, dependencies.clock);
        Providers providers = new Providers(files, dependencies.clock);
        all.putAll(providerActions(providers));
        iamActions = Map.copyOf(all);
        WebIdentities web = new WebIdentities(sessions, providers, dependencies.tokens);
        stsActions = Map.ofEntries(
                entry("GetCallerIdentity", sessions::callerIdentity),
                entry("AssumeRole", sessions::assumeRole),
                entry("AssumeRoleWithWebIdentity", web::assumeRole),
                entry("AssumeRoleWithLDAPIdentity", new LdapIdentities(sessions, dependencies.directory)::assumeRole),
                entry("GetSessionToken", sessions::sessionToken),
                entry("GetFederationToken", sessions::federationToken));
    }

    Optional<Action> find(Service service, String name) {
        return Optional.ofNullable((service == Service.IAM ? iamActions : stsActions).get(name));
    }

    IamFiles files() {
        return files;
    }

    private static Map<String, Action> stubActions() {
        return Map.ofEntries(
                entry("ListMFADevices", (call, response) -> UnsupportedFeatures.list(response, "MFADevices")),
                entry(
                        "ListVirtualMFADevices",
                        (call, response) -> UnsupportedFeatures.list(response, "VirtualMFADevices")),
                entry("ListSSHPublicKeys", (call, response) -> UnsupportedFeatures.list(response, "SSHPublicKeys")),
                entry(
                        "ListSigningCertificates",
                        (call, response) -> UnsupportedFeatures.list(response, "Certificates")),
                entry(
                        "ListServiceSpecificCredentials",
                        (call, response) -> UnsupportedFeatures.list(response, "ServiceSpecificCredentials")),
                entry(
                        "ListInstanceProfilesForRole",
                        (call, response) -> UnsupportedFeatures.list(response, "InstanceProfiles")),
                entry("ListAccountAliases", (call, response) -> UnsupportedFeatures.list(response, "AccountAliases")),
                entry("GetLoginProfile", UnsupportedFeatures::loginProfile),
                entry("DeleteLoginProfile", UnsupportedFeatures::loginProfile));
    }

    private static Map<String, Action> userActions(Users users, AccessKeys keys) {
        return Map.ofEntries(
                entry("CreateUser", users::create),
                entry("GetUser", users::get),
                entry("UpdateUser", users::update),
                entry("DeleteUser", users::delete),
                entry("ListUsers", users::list),
                entry("TagUser", users::tag),
                entry("UntagUser", users::untag),
                entry("ListUserTags", users::tags),
                entry("CreateAccessKey", keys::create),
                entry("ListAccessKeys", keys::list),
                entry("UpdateAccessKey", keys::update),
                entry("GetAccessKeyLastUsed", keys::lastUsed),
                entry("DeleteAccessKey", keys::delete));
    }

    private static Map<String, Action> groupActions(Groups groups) {
        return Map.ofEntries(
                entry("CreateGroup", groups::create),
                entry("GetGroup", groups::get),
                entry("UpdateGroup", groups::update),
                entry("DeleteGroup", groups::delete),
                entry("ListGroups", groups::list),
                entry("AddUserToGroup", groups::add),
                entry("RemoveUserFromGroup", groups::remove),
                entry("ListGroupsForUser", groups::listForUser));
    }

    private static Map<String, Action> policyActions(ManagedPolicies policies) {
        return Map.ofEntries(
                entry("CreatePolicy", policies::create),
                entry("GetPolicy", policies::get),
                entry("ListPolicies", policies::list),
                entry("DeletePolicy", policies::delete),
                entry("ListEntitiesForPolicy", policies::entities),
                entry("CreatePolicyVersion", policies::createVersion),
                entry("GetPolicyVersion", policies::getVersion),
                entry("ListPolicyVersions", policies::listVersions),
                entry("DeletePolicyVersion", policies::deleteVersion),
                entry("SetDefaultPolicyVersion", policies::setDefaultVersion));
    }

    private static Map<String, Action> providerActions(Providers providers) {
        return Map.ofEntries(
                entry("CreateOpenIDConnectProvider", providers::create),
                entry("GetOpenIDConnectProvider", providers::get),
                entry("ListOpenIDConnectProviders", providers::list),
                entry("DeleteOpenIDConnectProvider", providers::delete),
                entry("AddClientIDToOpenIDConnectProvider", providers::addClient),
                entry("RemoveClientIDFromOpenIDConnectProvider", providers::removeClient),
                entry("UpdateOpenIDConnectProviderThumbprint", providers::updateThumbprints),
                entry("TagOpenIDConnectProvider", providers::tag),
                entry("UntagOpenIDConnectProvider", providers::untag),
                entry("ListOpenIDConnectProviderTags", providers::tags));
    }

    private static Map<String, Action> roleActions(Roles roles) {
        return Map.ofEntries(
                entry("CreateRole", roles::create),
                entry("GetRole", roles::get),
                entry("ListRoles", roles::list),
                entry("UpdateRole", roles::update),
                entry("UpdateRoleDescription", roles::updateDescription),
                entry("UpdateAssumeRolePolicy", roles::updateTrust),
                entry("DeleteRole", roles::delete),
                entry("TagRole", roles::tag),
                entry("UntagRole", roles::untag),
                entry("ListRoleTags", roles::tags));
    }

    private static Map<String, Action> holderActions(String entityType, EntityPolicies<? extends Message> policies) {
        return Map.ofEntries(
                entry("Attach" + entityType + "Policy", policies::attach),
                entry("Detach" + entityType + "Policy", policies::detach),
                entry("ListAttached" + entityType + "Policies", policies::listAttached),
                entry("Put" + entityType + "Policy", policies::put),
                entry("Get" + entityType + "Policy", policies::get),
                entry("Delete" + entityType + "Policy", policies::delete),
                entry("List" + entityType + "Policies", policies::list));
    }
}
