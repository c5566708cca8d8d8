package dev.kelpfs.console.user;

import dev.kelpfs.console.html.Html;
import dev.kelpfs.console.html.Table;
import dev.kelpfs.console.page.Page;
import dev.kelpfs.console.page.PageLinks;
import dev.kelpfs.console.page.Visit;
import dev.kelpfs.console.user.Iam.Part;
import dev.kelpfs.http.Response;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;

/** IAM group pages. Members inherit the group's policies. */
final class GroupPages {
    private static final String NAME = "GroupName";

    private final Iam iam;
    private final HeldPolicyPages policies;

    GroupPages(Iam iam, HeldPolicyPages policies) {
        this.iam = iam;
        this.policies = policies;
    }

    List<Page> all() {
        return List.of(Page.of("groups", "", this::list), Page.of("group", "", this::show), Page.of("group-create", "", this::create),
                Page.of("group-delete", "", this::delete), Page.of("group-join", "", this::join), Page.of("group-leave", "", this::leave));
    }

    static String link(String group) {
        return PageLinks.to("group", "name", group);
    }

    private Response list(Visit visit) throws IOException {
        Part page = iam.ask(visit, "ListGroups", "Marker", visit.parameter("after"));
        List<Html> rows = page.members("Groups").stream().map(group -> group.text(NAME))
                .map(name -> Html.of("<tr><th scope=\"row\"><a href=\"{}\">{}</a>", link(name), name)).toList();
        String next = page.text("Marker");
        return visit.show("Groups", "s3.group.list", Html.of("""
                <nav class="path" aria-label="Breadcrumb"><ol><li><a href="users">Users</a></ol></nav>
                <form method="post" action="group-create" class="line"><input name="name" required maxlength="128"
                pattern="[A-Za-z0-9_+=,.@\\-]+" placeholder="Group name" aria-label="Group name" spellcheck="false">
                <button class="main">Create group</button></form>
                {}{}
                """, Table.of("Groups", List.of("Name"), rows, "No groups yet."),
                Table.more(PageLinks.to("groups", "after", next), "Next page").when(!next.isEmpty())));
    }

    private Response show(Visit visit) throws IOException {
        String name = visit.requiredParameter("name");
        Part group = iam.ask(visit, "GetGroup", NAME, name, "Marker", visit.parameter("after"));
        List<Html> rows = new ArrayList<>();
        for (Part user : group.members("Users")) {
            String member = user.text("UserName");
            rows.add(Html.of("""
                    <tr><th scope="row"><a href="{}">{}</a><td><form method="post" action="group-leave" class="line tight">
                    <input type="hidden" name="group" value="{}"><input type="hidden" name="user" value="{}"><button>Remove</button></form>
                    """, UserPages.link(member), member, name, member));
        }
        String next = group.text("Marker");
        return visit.show(name, Visit.command("s3.group.show -name=", name), Html.of("""
                <nav class="path" aria-label="Breadcrumb"><ol><li><a href="users">Users</a><li><a href="groups">Groups</a></ol></nav>
                <section><h2>Members</h2>{}{}
                <form method="post" action="group-join" class="line"><input type="hidden" name="group" value="{}">
                <input name="user" required placeholder="User name" aria-label="User name" spellcheck="false">
                <button>Add user</button></form></section>
                {}
                <details class="menu danger"><summary>Delete group</summary><form method="post" action="group-delete" class="stack">
                <input type="hidden" name="name" value="{}"><p>Members are not deleted, but lose the group's permissions.</p>
                <button class="danger">Delete {}</button></form></details>
                """, Table.of("Members", List.of("User", "-Actions"), rows, "No members."),
                Table.more(PageLinks.to("group", "name", name, "after", next), "Next page").when(!next.isEmpty()), name,
                policies.of(visit, new PolicyHolder(PolicyHolder.GROUP, name)), name, name));
    }

    private Response create(Visit visit) throws IOException {
        String name = visit.required("name");
        visit.changes("group " + name + " created");
        iam.ask(visit, "CreateGroup", NAME, name);
        return visit.done("Group " + name + " created. You can now attach policies and add users.", link(name));
    }

    private Response join(Visit visit) throws IOException {
        String group = visit.required("group");
        String user = visit.required("user");
        visit.changes("user " + user + " added to group " + group);
        iam.ask(visit, "AddUserToGroup", NAME, group, "UserName", user);
        return visit.done("User " + user + " added to group " + group + ".", link(group));
    }

    private Response leave(Visit visit) throws IOException {
        String group = visit.required("group");
        String user = visit.required("user");
        visit.changes("user " + user + " removed from group " + group);
        iam.ask(visit, "RemoveUserFromGroup", NAME, group, "UserName", user);
        return visit.done("User " + user + " removed from group " + group + ".", link(group));
    }

    /** Removes members and policies first, because IAM deletes only empty groups. */
    private Response delete(Visit visit) throws IOException {
        String name = visit.required("name");
        visit.changes("group " + name + " deleted");
        while (true) {
            List<Part> members = iam.ask(visit, "GetGroup", NAME, name).members("Users");
            if (members.isEmpty()) break;
            for (Part user : members) iam.ask(visit, "RemoveUserFromGroup", NAME, name, "UserName", user.text("UserName"));
        }
        for (Part policy : iam.ask(visit, "ListAttachedGroupPolicies", NAME, name, "MaxItems", "1000").members("AttachedPolicies")) {
            iam.ask(visit, "DetachGroupPolicy", NAME, name, "PolicyArn", policy.text("PolicyArn"));
        }
        for (Part policy : iam.ask(visit, "ListGroupPolicies", NAME, name, "MaxItems", "1000").members("PolicyNames")) {
            iam.ask(visit, "DeleteGroupPolicy", NAME, name, "PolicyName", policy.element().getTextContent());
        }
        iam.ask(visit, "DeleteGroup", NAME, name);
        return visit.done("Group " + name + " deleted.", "groups");
    }
}
