package dev.kelpfs.console.user;

import static dev.kelpfs.console.page.PageLayout.TEMPLATES;

import dev.kelpfs.console.page.Page;
import dev.kelpfs.console.page.PageContext;
import dev.kelpfs.console.page.PageLinks;
import dev.kelpfs.http.Response;
import dev.kelpfs.identity.protocol.ResponseDocument;
import java.io.IOException;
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
                Page.of("groups", this::list),
                Page.of("group", this::show),
                Page.of("group-create", this::create),
                Page.of("group-delete", this::delete),
                Page.of("group-add-user", this::join),
                Page.of("group-remove-user", this::leave));
    }

    static String link(String group) {
        return PageLinks.to("group", "name", group);
    }

    private Response list(PageContext context) throws IOException {
        ResponseDocument page = iam.call(context, "ListGroups", "Marker", context.parameter("after"));
        return context.show(
                "Groups", "s3.group.list", TEMPLATES.userGroups(Iam.texts(page, "Groups", NAME), page.text("Marker")));
    }

    private Response show(PageContext context) throws IOException {
        String name = context.requiredParameter("name");
        ResponseDocument group = iam.call(context, "GetGroup", NAME, name, "Marker", context.parameter("after"));
        return context.show(
                name,
                PageContext.command("s3.group.show -name=", name),
                TEMPLATES.userGroup(
                        name,
                        Iam.texts(group, "Users", "UserName"),
                        group.text("Marker"),
                        policies.of(context, new PolicyHolder(PolicyHolder.GROUP, name))));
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
