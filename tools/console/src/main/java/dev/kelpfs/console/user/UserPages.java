package dev.kelpfs.console.user;

import dev.kelpfs.console.login.LoginSession;
import dev.kelpfs.console.page.Amounts;
import dev.kelpfs.console.page.Html;
import dev.kelpfs.console.page.Page;
import dev.kelpfs.console.page.PageContext;
import dev.kelpfs.console.page.PageLinks;
import dev.kelpfs.console.page.Table;
import dev.kelpfs.http.HttpException;
import dev.kelpfs.http.Response;
import dev.kelpfs.identity.AccountName;
import dev.kelpfs.identity.BuiltInPolicies;
import dev.kelpfs.identity.action.IamApi;
import dev.kelpfs.identity.protocol.ResponseDocument;
import java.io.IOException;
import java.time.Instant;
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
    public UserPages(IamApi api, PolicySimulatorPage.BucketPolicies bucketPolicies) {
        this.iam = new Iam(api);
        this.keys = new KeyPages(iam);
        this.simulator = new PolicySimulatorPage(iam, bucketPolicies);
        this.policies = new AttachedPolicyPages(iam);
        this.groups = new GroupPages(iam, policies);
    }

    private static Map<String, String> roles() {
        Map<String, String> roles = new LinkedHashMap<>();
        roles.put("writer", "S3 read/write");
        roles.put("reader", "S3 read-only");
        roles.put("viewer", "Viewer (S3 read-only, view cluster)");
        roles.put("operator", "Operator (S3 read/write, repair cluster)");
        roles.put("administrator", "Administrator (full access)");
        roles.put("none", "No permissions");
        return roles;
    }

    public List<Page> all() {
        List<Page> all = new ArrayList<>(List.of(
                Page.of("users", "Users", this::list),
                Page.of("user", "", this::show),
                Page.of("user-create", "", this::create),
                Page.of("user-delete", "", this::delete)));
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
    private static String ownName(LoginSession session) {
        return AccountName.of(session.user()).name();
    }

    private Response list(PageContext context) throws IOException {
        List<Html> rows = new ArrayList<>();
        String next;
        try {
            ResponseDocument page = iam.call(context, "ListUsers", "Marker", context.parameter("after"));
            for (ResponseDocument user : page.members("Users")) {
                rows.add(Html.of(
                        "<tr><th scope=\"row\"><a href=\"{}\">{}</a><td>{}<td><code>{}</code>",
                        link(user.text("UserName")),
                        user.text("UserName"),
                        Amounts.time(Instant.parse(user.text("CreateDate"))),
                        user.text("Arn")));
            }
            next = page.text("Marker");
        } catch (HttpException e) {
            // Users who cannot list users can still view their own page.
            boolean isUser = context.session().identity().principal().isUser();
            if (e.status() == 403) return PageContext.redirect(isUser ? link(ownName(context.session())) : "sessions");
            throw e;
        }
        return context.show(
                "Users",
                "s3.user.list",
                Html.of(
                        """
                {}{}{}
                <p>Use <a href="groups">groups</a> and <a href="policies">policies</a> to manage permissions for many users.
                View <a href="sessions">active console sessions</a>.</p>
                """,
                        context.session().mayAnywhere("iam:CreateUser") ? createForm() : Html.NONE,
                        Table.of("Users", List.of("Name", "Created", "ARN"), rows, "No users yet."),
                        Table.more(PageLinks.to("users", "after", next), "Next page")
                                .when(!next.isEmpty())));
    }

    private static Html createForm() {
        return Html.of(
                """
                <form method="post" action="user-create" class="line"><input name="name" required maxlength="64"
                pattern="[A-Za-z0-9_+=,.@\\-]+"
                 placeholder="User name" aria-label="User name" spellcheck="false">
                <label>Permissions <select name="role">{}</select></label><button class="primary">Create user</button></form>
                """,
                Html.join(ROLES.entrySet().stream()
                        .map(role -> Html.of("<option value=\"{}\">{}", role.getKey(), role.getValue()))));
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
        boolean maySeeGroups = session.mayAnywhere("iam:GetGroup");
        List<Html> groups = iam.call(context, "ListGroupsForUser", "UserName", name).members("Groups").stream()
                .map(group -> group.text("GroupName"))
                .map(group -> maySeeGroups
                        ? Html.of("<a href=\"{}\">{}</a>", GroupPages.link(group), group)
                        : Html.of("{}", group))
                .toList();
        return context.show(
                name,
                PageContext.command("s3.user.show -name=", name),
                Html.of(
                        """
                {}
                <dl class="properties"><dt>Groups<dd>{}{}</dl>
                {}
                {}
                {}
                {}
                """,
                        Html.of("<nav class=\"path\" aria-label=\"Breadcrumb\"><ol><li><a"
                                        + " href=\"users\">Users</a></ol></nav>")
                                .when(session.mayAnywhere("iam:ListUsers")),
                        groups.isEmpty() ? "None" : Html.join(groups),
                        new Html("<dt>Console<dd><a href=\"sessions\">Your sessions</a>")
                                .when(name.equals(ownName(session))),
                        keys.of(context, name),
                        policies.of(context, new PolicyHolder(PolicyHolder.USER, name)),
                        session.mayAnywhere("iam:SimulatePrincipalPolicy") ? simulator.of(context, name) : Html.NONE,
                        Html.of("""
                <details class="menu danger"><summary>Delete user</summary><form method="post" action="user-delete" class="stack">
                <input type="hidden" name="name" value="{}">
                <p>Applications that use access keys belonging to {} will lose access immediately.</p>
                <button class="danger">Delete {}</button></form></details>
                """, name, name, name)
                                .when(!name.equals(ownName(session)) && session.mayAnywhere("iam:DeleteUser"))));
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
