package dev.kelpfs.console.user;

import static dev.kelpfs.console.page.PageLayout.TEMPLATES;

import dev.kelpfs.console.bucket.PublicEndpoint;
import dev.kelpfs.console.bucket.UserStorage;
import dev.kelpfs.console.login.LoginSession;
import dev.kelpfs.console.page.Page;
import dev.kelpfs.console.page.PageContext;
import dev.kelpfs.console.page.PageLinks;
import dev.kelpfs.http.HttpException;
import dev.kelpfs.http.Response;
import dev.kelpfs.identity.AccountName;
import dev.kelpfs.identity.BuiltInPolicies;
import dev.kelpfs.identity.action.IamApi;
import dev.kelpfs.identity.protocol.ResponseDocument;
import java.io.IOException;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Pages for listing, creating and deleting users. */
public final class UserPages {
    @SuppressWarnings("InlineFormatString") // A policy document is easier to read as a named constant.
    private static final String CLUSTER_POLICY = """
            {"Version":"2012-10-17","Statement":[{"Effect":"Allow","Action":[%s],"Resource":"*"}]}""";

    private static final Map<String, String> ROLES = roles();

    private final Iam iam;
    private final KeyPages keys;
    private final PolicySimulatorPage simulator;
    private final AttachedPolicyPages policies;
    private final GroupPages groups;

    /**
     * Creates the pages.
     *
     * @param api the IAM API, which enforces each user's permissions
     */
    public UserPages(IamApi api, UserStorage storage, PublicEndpoint endpoint) {
        this.iam = new Iam(api);
        this.keys = new KeyPages(iam, storage, endpoint);
        this.simulator = new PolicySimulatorPage(iam, storage);
        this.policies = new AttachedPolicyPages(iam);
        this.groups = new GroupPages(iam, policies);
    }

    private static Map<String, String> roles() {
        Map<String, String> roles = new LinkedHashMap<>();
        // The first one is the default.
        roles.put("none", "No permissions");
        roles.put("reader", "Read all buckets");
        roles.put("writer", "Read and write all buckets");
        roles.put("viewer", "Viewer (read all buckets, view cluster)");
        roles.put("operator", "Operator (write all buckets, repair cluster)");
        roles.put("administrator", "Administrator (full access)");

        return roles;
    }

    public List<Page> all() {
        List<Page> all = new ArrayList<>(List.of(
                Page.of("users", this::list),
                Page.of("user", this::show),
                Page.of("user-create", this::create),
                Page.of("user-delete", this::delete)));
        all.addAll(keys.all());
        all.addAll(policies.all());
        all.addAll(groups.all());
        all.addAll(new PolicyPages(iam).all());
        return all;
    }

    static String link(String user) {
        return PageLinks.to("user", "name", user);
    }

    /** Returns the logged-in user's IAM name, which omits the account prefix for users in a separate account. */
    static String ownName(LoginSession session) {
        return AccountName.of(session.user()).name();
    }

    private Response list(PageContext context) throws IOException {
        ResponseDocument page;
        try {
            page = iam.call(context, "ListUsers", "Marker", context.parameter("after"));
        } catch (HttpException e) {
            // Users who cannot list users can still view their own page.
            boolean isUser = context.session().identity().principal().isUser();
            if (e.status() == 403) return PageContext.redirect(isUser ? link(ownName(context.session())) : "sessions");
            throw e;
        }
        return context.show(
                "Users",
                "s3.user.list",
                TEMPLATES.userList(
                        page.members("Users"),
                        page.text("Marker"),
                        ROLES,
                        context.session().mayAnywhere("iam:CreateUser")));
    }

    /** Returns the URL of the user with exactly this name, or empty if there is none or access is denied. */
    public Optional<String> find(PageContext context, String name) throws IOException {
        if (!name.matches("[A-Za-z0-9_+=,.@-]+")) return Optional.empty();
        try {
            return Optional.of(
                    link(iam.call(context, "GetUser", "UserName", name).text("UserName")));
        } catch (HttpException e) {
            return Optional.empty();
        }
    }

    private Response create(PageContext context) throws IOException {
        String name = context.required("name");
        String role = context.required("role");
        if (!ROLES.containsKey(role)) throw new HttpException(400, "unknown role " + role);
        context.audit("user " + name + " created; permissions: " + role);
        iam.call(context, "CreateUser", "UserName", name);
        switch (role) {
            case "writer" -> attach(context, name, "AmazonS3FullAccess");
            case "reader" -> attach(context, name, "AmazonS3ReadOnlyAccess");
            case "administrator" -> attach(context, name, "AdministratorAccess");
            case "viewer" -> {
                attach(context, name, "AmazonS3ReadOnlyAccess");
                put(context, name, "\"kelp:Read\"");
            }
            case "operator" -> {
                attach(context, name, "AmazonS3FullAccess");
                put(context, name, "\"kelp:Read\",\"kelp:Repair\"");
            }
            default -> {}
        }
        return context.done("User " + name + " created. Next, create an access key.", link(name));
    }

    private void attach(PageContext context, String user, String policy) throws IOException {
        iam.call(context, "AttachUserPolicy", "UserName", user, "PolicyArn", BuiltInPolicies.PREFIX + policy);
    }

    private void put(PageContext context, String user, String actions) throws IOException {
        iam.call(
                context,
                "PutUserPolicy",
                "UserName",
                user,
                "PolicyName",
                "cluster",
                "PolicyDocument",
                CLUSTER_POLICY.formatted(actions));
    }

    private Response show(PageContext context) throws IOException {
        LoginSession session = context.session();
        String name = context.parameter("name").isEmpty() ? ownName(session) : context.parameter("name");
        return context.show(
                name,
                PageContext.command("s3.user.show -name=", name),
                TEMPLATES.userDetails(
                        session,
                        name,
                        name.equals(ownName(session)),
                        Iam.texts(iam.call(context, "ListGroupsForUser", "UserName", name), "Groups", "GroupName"),
                        keys.of(context, name),
                        policies.of(context, new PolicyHolder(PolicyHolder.USER, name)),
                        session.mayAnywhere("iam:SimulatePrincipalPolicy")
                                ? Optional.of(simulator.of(context, name))
                                : Optional.empty()));
    }

    private Response delete(PageContext context) throws IOException {
        String name = context.required("name");
        if (name.equals(ownName(context.session())))
            throw new HttpException(400, "you cannot delete your own user (" + name + "); ask another administrator");
        context.audit("user " + name + " deleted");
        // IAM deletes a user only once its keys, policies and group memberships are gone.
        for (ResponseDocument key :
                iam.call(context, "ListAccessKeys", "UserName", name).members("AccessKeyMetadata")) {
            iam.call(context, "DeleteAccessKey", "UserName", name, "AccessKeyId", key.text("AccessKeyId"));
        }
        policies.removeAll(context, new PolicyHolder(PolicyHolder.USER, name));
        for (ResponseDocument group :
                iam.call(context, "ListGroupsForUser", "UserName", name).members("Groups")) {
            iam.call(context, "RemoveUserFromGroup", "UserName", name, "GroupName", group.text("GroupName"));
        }
        iam.call(context, "DeleteUser", "UserName", name);
        return context.done("User " + name + " deleted.", "users");
    }
}
