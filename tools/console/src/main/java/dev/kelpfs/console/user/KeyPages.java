package dev.kelpfs.console.user;

import dev.kelpfs.console.page.Amounts;
import dev.kelpfs.console.page.Html;
import dev.kelpfs.console.page.Page;
import dev.kelpfs.console.page.PageContext;
import dev.kelpfs.console.page.Table;
import dev.kelpfs.http.HttpException;
import dev.kelpfs.http.Response;
import dev.kelpfs.identity.protocol.ResponseDocument;
import java.io.IOException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;

/** Access key pages: last-used times, creation, deactivation and deletion. */
final class KeyPages {
    private final Iam iam;

    KeyPages(Iam iam) {
        this.iam = iam;
    }

    List<Page> all() {
        return List.of(Page.of("key-create", "", this::create), Page.of("key-change", "", this::change));
    }

    Html of(PageContext context, String user) throws IOException {
        boolean mayChange = context.session().mayAnywhere("iam:UpdateAccessKey");
        List<Html> rows = new ArrayList<>();
        for (ResponseDocument key :
                iam.call(context, "ListAccessKeys", "UserName", user).members("AccessKeyMetadata")) {
            String id = key.text("AccessKeyId");
            boolean isActive = key.text("Status").equals("Active");
            rows.add(Html.of(
                    """
                    <tr><th scope="row"><code>{}</code><td>{}<td>{}<td>{}
                    """,
                    id,
                    Table.state(isActive ? "good" : "warning", isActive ? "Active" : "Inactive"),
                    lastUse(context, id),
                    Html.of("""
                    <form method="post" action="key-change" class="line tight">
                    <input type="hidden" name="user" value="{}"><input type="hidden" name="key" value="{}">
                    <button name="to" value="{}">{}</button><button name="to" value="Deleted" class="danger"
                    data-confirm="Delete this access key? Applications that use it will lose access.">
                    Delete</button></form>
                    """, user, id, isActive ? "Inactive" : "Active", isActive ? "Deactivate" : "Activate")
                            .when(mayChange)));
        }
        return Html.of(
                """
                <section><h2>Access keys</h2>{}{}</section>
                """,
                Table.of(
                        "Access keys",
                        List.of("Access key ID", "Status", "Last used", "-Actions"),
                        rows,
                        "No access keys. " + user + " cannot log in without one."),
                Html.of("""
                <form method="post" action="key-create"><input type="hidden" name="user" value="{}">
                <button class="primary">Create access key</button>
                </form>""", user).when(context.session().mayAnywhere("iam:CreateAccessKey")));
    }

    private Html lastUse(PageContext context, String key) throws IOException {
        try {
            String time = iam.call(context, "GetAccessKeyLastUsed", "AccessKeyId", key)
                    .text("LastUsedDate");
            return time.isEmpty() ? Html.of("<span class=\"muted\">Never</span>") : Amounts.time(Instant.parse(time));
        } catch (HttpException e) {
            return Html.of("–");
        }
    }

    /** Creates a key and shows its secret, which cannot be retrieved later. */
    private Response create(PageContext context) throws IOException {
        String user = context.required("user");
        context.audit("access key created for user " + user);
        ResponseDocument key = iam.call(context, "CreateAccessKey", "UserName", user);
        String id = key.text("AccessKeyId");
        String secret = key.text("SecretAccessKey");
        return context.show(
                "Access key created for " + user,
                "",
                Html.of("""
                <p><strong>Save the secret key now. You cannot view it again later.</strong></p>
                <dl class="properties"><dt>Access key<dd><code>{}</code><dt>Secret key<dd><code>{}</code></dl>
                <h2>Environment variables</h2><pre tabindex="0" aria-label="Environment variables">export AWS_ACCESS_KEY_ID={}
                export AWS_SECRET_ACCESS_KEY={}
                export AWS_DEFAULT_REGION=us-east-1</pre>
                <h2>rclone configuration</h2><pre tabindex="0" aria-label="rclone configuration">[kelp]
                type = s3
                provider = Other
                access_key_id = {}
                secret_access_key = {}</pre>
                <p><a class="button" href="{}">Done</a></p>
                """, id, secret, id, secret, id, secret, UserPages.link(user)));
    }

    private Response change(PageContext context) throws IOException {
        String user = context.required("user");
        String key = context.required("key");
        String to = context.required("to");
        if (key.equals(context.session().key().id()))
            throw new HttpException(
                    400,
                    "you cannot modify the access key that you are logged in with;"
                            + " log in with a different key first");
        String outcome = switch (to) {
            case "Active" -> "activated";
            case "Inactive" -> "deactivated";
            case "Deleted" -> "deleted";
            default -> throw new HttpException(400, "status must be Active, Inactive or Deleted, got " + to);
        };
        context.audit("access key " + key + " " + outcome + " for user " + user);
        if (to.equals("Deleted")) iam.call(context, "DeleteAccessKey", "UserName", user, "AccessKeyId", key);
        else iam.call(context, "UpdateAccessKey", "UserName", user, "AccessKeyId", key, "Status", to);
        return context.done("Access key " + outcome + ".", UserPages.link(user));
    }
}
