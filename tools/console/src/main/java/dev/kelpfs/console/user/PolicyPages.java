package dev.kelpfs.console.user;

import dev.kelpfs.console.page.Amounts;
import dev.kelpfs.console.page.Html;
import dev.kelpfs.console.page.Page;
import dev.kelpfs.console.page.PageContext;
import dev.kelpfs.console.page.PageLinks;
import dev.kelpfs.console.page.Table;
import dev.kelpfs.http.HttpException;
import dev.kelpfs.http.Response;
import dev.kelpfs.identity.BuiltInPolicies;
import dev.kelpfs.identity.protocol.ResponseDocument;
import java.io.IOException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;

/** Pages for managed policies, which can be attached to multiple users and groups. */
final class PolicyPages {
    static final String EXAMPLE = """
            {
              "Version": "2012-10-17",
              "Statement": [
                {
                  "Effect": "Allow",
                  "Action": ["s3:ListBucket", "s3:GetObject", "s3:PutObject"],
                  "Resource": ["arn:aws:s3:::BUCKET", "arn:aws:s3:::BUCKET/*"]
                }
              ]
            }
            """;
    private static final int CONFLICT = 409;

    private final Iam iam;

    PolicyPages(Iam iam) {
        this.iam = iam;
    }

    List<Page> all() {
        return List.of(
                Page.of("policies", "", this::list),
                Page.of("policy", "", this::show),
                Page.of("policy-create", "", this::create),
                Page.of("policy-save", "", this::store),
                Page.of("policy-delete", "", this::delete));
    }

    /** Renders the policy document editor. */
    static Html editor(String document) {
        return Html.of(
                "<textarea name=\"document\" rows=\"16\" required spellcheck=\"false\" aria-label=\"Policy"
                        + " JSON\">{}</textarea>",
                document);
    }

    static Html nameField() {
        return Html.of("""
                <input name="policy" required maxlength="128" pattern="[A-Za-z0-9_+=,.@\\-]+" placeholder="Policy name"
                aria-label="Policy name" spellcheck="false">""");
    }

    private static String link(String arn) {
        return PageLinks.to("policy", "arn", arn);
    }

    private Response list(PageContext context) throws IOException {
        ResponseDocument page = iam.call(context, "ListPolicies", "Marker", context.parameter("after"));
        List<Html> rows = new ArrayList<>();
        for (ResponseDocument policy : page.members("Policies")) {
            String arn = policy.text("Arn");
            rows.add(Html.of(
                    "<tr><th scope=\"row\"><a href=\"{}\">{}</a><td>{}",
                    link(arn),
                    policy.text("PolicyName"),
                    isBuiltIn(arn)
                            ? Html.of("<span class=\"muted\">Built-in</span>")
                            : Amounts.time(Instant.parse(policy.text("UpdateDate")))));
        }
        String next = page.text("Marker");
        return context.show(
                "Policies",
                "s3.policy -list",
                Html.of(
                        """
                <nav class="path" aria-label="Breadcrumb"><ol><li><a href="users">Users</a></ol></nav>
                {}{}
                <section><h2>Create policy</h2><form method="post" action="policy-create" class="stack">{}{}
                <p><button class="primary">Save policy</button></p></form></section>
                """,
                        Table.of("Policies", List.of("Name", "Last modified"), rows, "No policies yet."),
                        Table.more(PageLinks.to("policies", "after", next), "Next page")
                                .when(!next.isEmpty()),
                        nameField(),
                        editor(EXAMPLE)));
    }

    private static boolean isBuiltIn(String arn) {
        return arn.startsWith(BuiltInPolicies.PREFIX);
    }

    private Response show(PageContext context) throws IOException {
        String arn = context.requiredParameter("arn");
        ResponseDocument policy = iam.call(context, "GetPolicy", "PolicyArn", arn);
        String document = document(context, arn, policy.text("DefaultVersionId"));
        ResponseDocument entities = iam.call(context, "ListEntitiesForPolicy", "PolicyArn", arn);
        List<Html> holders = new ArrayList<>();
        for (ResponseDocument user : entities.members("PolicyUsers"))
            holders.add(holder(new PolicyHolder(PolicyHolder.USER, user.text("UserName"))));
        for (ResponseDocument group : entities.members("PolicyGroups")) {
            holders.add(holder(new PolicyHolder(PolicyHolder.GROUP, group.text("GroupName"))));
        }
        Html change = Html.of("""
                <form method="post" action="policy-save" class="stack"><input type="hidden" name="arn" value="{}">{}
                <p><button class="primary">Save policy</button></p></form>
                <details class="menu danger"><summary>Delete policy</summary><form method="post" action="policy-delete" class="stack">
                <input type="hidden" name="arn" value="{}"><p>Detach the policy from all users and groups first.</p>
                <button class="danger">Delete</button></form></details>
                """, arn, editor(document), arn);
        return context.show(
                policy.text("PolicyName"),
                PageContext.command("s3.policy -get -name=", policy.text("PolicyName")),
                Html.of(
                        """
                <nav class="path" aria-label="Breadcrumb"><ol><li><a href="users">Users</a><li><a href="policies">Policies</a></ol></nav>
                <dl class="properties"><dt>ARN<dd><code>{}</code><dt>Attached to<dd>{}</dl>
                {}
                """,
                        arn,
                        holders.isEmpty() ? "None" : Html.join(holders),
                        isBuiltIn(arn)
                                ? Html.of("<pre tabindex=\"0\" aria-label=\"Policy\">{}</pre>", document)
                                : change));
    }

    private static Html holder(PolicyHolder holder) {
        return Html.of("<a href=\"{}\">{}</a>", holder.link(), holder);
    }

    private String document(PageContext context, String arn, String version) throws IOException {
        return Iam.document(iam.call(context, "GetPolicyVersion", "PolicyArn", arn, "VersionId", version)
                .text("Document"));
    }

    private Response create(PageContext context) throws IOException {
        String name = context.required("policy");
        String document = context.required("document");
        context.audit("policy " + name + " created: " + document);
        String arn = iam.call(context, "CreatePolicy", "PolicyName", name, "PolicyDocument", document)
                .text("Arn");
        return context.done("Policy created. Attach it from a user or group page.", link(arn));
    }

    private Response store(PageContext context) throws IOException {
        String arn = context.required("arn");
        String document = context.required("document");
        context.audit("policy " + arn + " updated: " + document);
        try {
            addVersion(context, arn, document);
        } catch (HttpException e) {
            // IAM keeps a limited number of versions. Delete the oldest only once the new document has passed
            // validation.
            if (e.status() != CONFLICT) throw e;
            deleteOldestVersion(context, arn);
            addVersion(context, arn, document);
        }
        return context.done("Policy updated for all attached users and groups.", link(arn));
    }

    private void addVersion(PageContext context, String arn, String document) throws IOException {
        iam.call(context, "CreatePolicyVersion", "PolicyArn", arn, "PolicyDocument", document, "SetAsDefault", "true");
    }

    private void deleteOldestVersion(PageContext context, String arn) throws IOException {
        ResponseDocument oldest = iam.call(context, "ListPolicyVersions", "PolicyArn", arn).members("Versions").stream()
                .filter(version -> version.text("IsDefaultVersion").equals("false"))
                .min(Comparator.comparingInt(
                        version -> Integer.parseInt(version.text("VersionId").substring(1))))
                .orElseThrow();
        iam.call(context, "DeletePolicyVersion", "PolicyArn", arn, "VersionId", oldest.text("VersionId"));
    }

    private Response delete(PageContext context) throws IOException {
        String arn = context.required("arn");
        context.audit("policy " + arn + " deleted");
        for (ResponseDocument version :
                iam.call(context, "ListPolicyVersions", "PolicyArn", arn).members("Versions")) {
            if (version.text("IsDefaultVersion").equals("true")) continue;
            iam.call(context, "DeletePolicyVersion", "PolicyArn", arn, "VersionId", version.text("VersionId"));
        }
        iam.call(context, "DeletePolicy", "PolicyArn", arn);
        return context.done("Policy deleted.", "policies");
    }
}
