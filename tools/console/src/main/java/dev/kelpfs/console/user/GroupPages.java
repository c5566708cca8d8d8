package dev.kelpfs.console.user;

import dev.kelpfs.console.page.Html;
import dev.kelpfs.console.page.Page;
import dev.kelpfs.console.page.PageContext;
import dev.kelpfs.console.page.PageLinks;
import dev.kelpfs.console.page.Table;
import dev.kelpfs.http.Response;
import dev.kelpfs.identity.protocol.ResponseDocument;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;

/** IAM group pages. Members inherit the group's policies. */
final class GroupPages {
    private static final String NAME = "GroupName";

    private final Iam iam;
    private final AttachedPolicyPages policies;

    GroupPages(Iam iam, AttachedPolicyPages policies) {
        this.iam = iam;
        this.policies = policies;
    }

    List<Page> all() {
        return List.of(
                Page.of("groups", "", this::list),
                Page.of("group", "", this::show),
                Page.of("group-create", "", this::create),
                Page.of("group-delete", "", this::delete),
                Page.of("group-add-user", "", this::join),
                Page.of("group-remove-user", "", this::leave));
    }

    static String link(String group) {
        return PageLinks.to("group", "name", group);
    }

    private Response list(PageContext context) throws IOException {
        ResponseDocument page = iam.call(context, "ListGroups", "Marker", context.parameter("after"));
        List<Html> rows = page.members("Groups").stream()
                .map(group -> group.text(NAME))
                .map(name -> Html.of("<tr><th scope=\"row\"><a href=\"{}\">{}</a>", link(name), name))
                .toList();
        String next = page.text("Marker");
        return context.show(
                "Groups",
                "s3.group.list",
                Html.of(
                        """
                <nav class="path" aria-label="Breadcrumb"><ol><li><a href="users">Users</a></ol></nav>
                <form method="post" action="group-create" class="line"><input name="name" required maxlength="128"
                pattern="[A-Za-z0-9_+=,.@\\-]+" placeholder="Group name" aria-label="Group name" spellcheck="false">
                <button class="primary">Create group</button></form>
                {}{}
                """,
                        Table.of("Groups", List.of("Name"), rows, "No groups yet."),
                        Table.more(PageLinks.to("groups", "after", next), "Next page")
                                .when(!next.isEmpty())));
    }

    private Response show(PageContext context) throws IOException {
        String name = context.requiredParameter("name");
        ResponseDocument group = iam.call(context, "GetGroup", NAME, name, "Marker", context.parameter("after"));
        List<Html> rows = new ArrayList<>();
        for (ResponseDocument user : group.members("Users")) {
            String member = user.text("UserName");
            rows.add(Html.of("""
                    <tr><th scope="row"><a href="{}">{}</a><td><form method="post" action="group-remove-user" class="line tight">
                    <input type="hidden" name="group" value="{}"><input type="hidden" name="user" value="{}"><button>Remove</button></form>
                    """, UserPages.link(member), member, name, member));
        }
        String next = group.text("Marker");
        return context.show(
                name,
                PageContext.command("s3.group.show -name=", name),
                Html.of(
                        """
                <nav class="path" aria-label="Breadcrumb"><ol><li><a href="users">Users</a><li><a href="groups">Groups</a></ol></nav>
                <section><h2>Members</h2>{}{}
                <form method="post" action="group-add-user" class="line"><input type="hidden" name="group" value="{}">
                <input name="user" required placeholder="User name" aria-label="User name" spellcheck="false">
                <button>Add user</button></form></section>
                {}
                <details class="menu danger"><summary>Delete group</summary><form method="post" action="group-delete" class="stack">
                <input type="hidden" name="name" value="{}"><p>Members are not deleted, but lose the group's permissions.</p>
                <button class="danger">Delete {}</button></form></details>
                """,
                        Table.of("Members", List.of("User", "-Actions"), rows, "No members."),
                        Table.more(PageLinks.to("group", "name", name, "after", next), "Next page")
                                .when(!next.isEmpty()),
                        name,
                        policies.of(context, new PolicyHolder(PolicyHolder.GROUP, name)),
                        name,
                        name));
    }

    private Response create(PageContext context) throws IOException {
        String name = context.required("name");
        context.audit("group " + name + " created");
        iam.call(context, "CreateGroup", NAME, name);
        return context.done("Group " + name + " created. You can now attach policies and add users.", link(name));
    }

    private Response join(PageContext context) throws IOException {
        String group = context.required("group");
        String user = context.required("user");
        context.audit("user " + user + " added to group " + group);
        iam.call(context, "AddUserToGroup", NAME, group, "UserName", user);
        return context.done("User " + user + " added to group " + group + ".", link(group));
    }

    private Response leave(PageContext context) throws IOException {
        String group = context.required("group");
        String user = context.required("user");
        context.audit("user " + user + " removed from group " + group);
        iam.call(context, "RemoveUserFromGroup", NAME, group, "UserName", user);
        return context.done("User " + user + " removed from group " + group + ".", link(group));
    }

    /** Removes members and policies first, because IAM deletes only empty groups. */
    private Response delete(PageContext context) throws IOException {
        String name = context.required("name");
        context.audit("group " + name + " deleted");
        while (true) {
            List<ResponseDocument> members =
                    iam.call(context, "GetGroup", NAME, name).members("Users");
            if (members.isEmpty()) break;
            for (ResponseDocument user : members)
                iam.call(context, "RemoveUserFromGroup", NAME, name, "UserName", user.text("UserName"));
        }
        policies.removeAll(context, new PolicyHolder(PolicyHolder.GROUP, name));
        iam.call(context, "DeleteGroup", NAME, name);
        return context.done("Group " + name + " deleted.", "groups");
    }
}
