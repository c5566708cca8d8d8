package dev.kelpfs.console.user;

import dev.kelpfs.console.page.Html;
import dev.kelpfs.console.page.Page;
import dev.kelpfs.console.page.PageContext;
import dev.kelpfs.console.page.PageLinks;
import dev.kelpfs.console.page.Table;
import dev.kelpfs.http.HttpException;
import dev.kelpfs.http.Response;
import dev.kelpfs.identity.protocol.ResponseDocument;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/** The policies of a user or group: attaches and detaches managed policies, and edits inline policies. */
final class AttachedPolicyPages {
    private static final String MAX_ITEMS = "1000";

    private final Iam iam;

    AttachedPolicyPages(Iam iam) {
        this.iam = iam;
    }

    List<Page> all() {
        return List.of(
                Page.of("policy-attach", "", this::attach),
                Page.of("policy-detach", "", this::detach),
                Page.of("inline-policy", "", this::show),
                Page.of("inline-policy-save", "", this::store),
                Page.of("inline-policy-delete", "", this::delete));
    }

    /** Renders the policies section of the user or group page. */
    Html of(PageContext context, PolicyHolder holder) throws IOException {
        List<Html> rows = new ArrayList<>();
        Set<String> attached = new HashSet<>();
        boolean maySee = context.session().mayAnywhere("iam:GetPolicy");
        boolean mayAttach = context.session().mayAnywhere("iam:Attach" + holder.kind() + "Policy");
        boolean mayWrite = context.session().mayAnywhere("iam:Put" + holder.kind() + "Policy");
        for (ResponseDocument policy : attached(context, holder)) {
            String arn = policy.text("PolicyArn");
            attached.add(arn);
            rows.add(Html.of(
                    """
                    <tr><th scope="row">{}<td>Managed<td>{}
                    """,
                    name(PageLinks.to("policy", "arn", arn), policy.text("PolicyName"), maySee),
                    Html.of("""
                    <form method="post" action="policy-detach" class="line tight">{}
                    <input type="hidden" name="policy" value="{}"><button>Detach</button></form>
                    """, fields(holder), arn).when(mayAttach)));
        }
        for (ResponseDocument policy : inline(context, holder)) {
            String name = policy.text();
            rows.add(Html.of(
                    """
                    <tr><th scope="row">{}<td>Inline<td>{}
                    """,
                    name(link(holder, name), name, mayWrite),
                    Html.of("""
                    <form method="post" action="inline-policy-delete" class="line tight">{}<input type="hidden" name="policy" value="{}">
                    <button class="danger" data-confirm="Delete this policy?">Delete</button></form>
                    """, fields(holder), name).when(mayWrite)));
        }
        return Html.of(
                """
                <section><h2>Policies</h2>{}
                {}{}</section>
                """,
                Table.of("Policies", List.of("Name", "Type", "-Actions"), rows, "No policies."),
                mayAttach ? attachForm(context, holder, attached) : Html.NONE,
                Html.of(
                                "<p><a class=\"button\" href=\"{}\">Create inline policy for {}</a></p>",
                                link(holder, ""),
                                holder.name())
                        .when(mayWrite));
    }

    private static Html name(String link, String name, boolean maySee) {
        return maySee ? Html.of("<a href=\"{}\">{}</a>", link, name) : Html.of("{}", name);
    }

    private static Html fields(PolicyHolder holder) {
        return Html.of(
                "<input type=\"hidden\" name=\"kind\" value=\"{}\"><input type=\"hidden\" name=\"principal\" value=\"{}\">",
                holder.kind(),
                holder.name());
    }

    private static String link(PolicyHolder holder, String policy) {
        return PageLinks.to("inline-policy", "kind", holder.kind(), "principal", holder.name(), "policy", policy);
    }

    /** Renders a selector of the managed policies not yet attached; nothing if the user may not list policies. */
    private Html attachForm(PageContext context, PolicyHolder holder, Set<String> attached) throws IOException {
        List<Html> options = new ArrayList<>();
        try {
            for (ResponseDocument policy :
                    iam.call(context, "ListPolicies", "MaxItems", MAX_ITEMS).members("Policies")) {
                if (attached.contains(policy.text("Arn"))) continue;
                options.add(Html.of("<option value=\"{}\">{}", policy.text("Arn"), policy.text("PolicyName")));
            }
        } catch (HttpException e) {
            return Html.NONE;
        }
        return Html.of("""
                <form method="post" action="policy-attach" class="line">{}<select name="policy" aria-label="Managed policy">{}</select>
                <button>Attach policy</button></form>
                """, fields(holder), Html.join(options)).when(!options.isEmpty());
    }

    private Response attach(PageContext context) throws IOException {
        PolicyHolder holder = PolicyHolder.ofForm(context);
        String policy = context.required("policy");
        context.audit("policy " + policy + " attached to " + holder);
        iam.call(context, holder, "Attach*Policy", "PolicyArn", policy);
        return context.done("Policy attached.", holder.link());
    }

    private Response detach(PageContext context) throws IOException {
        PolicyHolder holder = PolicyHolder.ofForm(context);
        String policy = context.required("policy");
        context.audit("policy " + policy + " detached from " + holder);
        iam.call(context, holder, "Detach*Policy", "PolicyArn", policy);
        return context.done("Policy detached.", holder.link());
    }

    private String document(PageContext context, PolicyHolder holder, String policy) throws IOException {
        return Iam.document(
                iam.call(context, holder, "Get*Policy", "PolicyName", policy).text("PolicyDocument"));
    }

    private Response show(PageContext context) throws IOException {
        PolicyHolder holder =
                new PolicyHolder(context.requiredParameter("kind"), context.requiredParameter("principal"));
        String policy = context.parameter("policy");
        Html name = policy.isEmpty()
                ? PolicyPages.nameField()
                : Html.of("<input type=\"hidden\" name=\"policy\" value=\"{}\">", policy);
        return context.show(
                policy.isEmpty() ? "Create inline policy for " + holder.name() : policy,
                "",
                Html.of(
                        """
                <nav class="path" aria-label="Breadcrumb"><ol><li><a href="{}">{}</a></ol></nav>
                <form method="post" action="inline-policy-save" class="stack">{}{}{}
                <p><button class="primary">Save policy</button></p></form>
                """,
                        holder.link(),
                        holder.name(),
                        fields(holder),
                        name,
                        PolicyPages.editor(
                                policy.isEmpty() ? PolicyPages.EXAMPLE : document(context, holder, policy))));
    }

    private Response store(PageContext context) throws IOException {
        PolicyHolder holder = PolicyHolder.ofForm(context);
        String policy = context.required("policy");
        String document = context.required("document");
        context.audit("inline policy " + policy + " for " + holder + " saved: " + document);
        iam.call(context, holder, "Put*Policy", "PolicyName", policy, "PolicyDocument", document);
        return context.done("Inline policy saved.", holder.link());
    }

    private Response delete(PageContext context) throws IOException {
        PolicyHolder holder = PolicyHolder.ofForm(context);
        String policy = context.required("policy");
        context.audit("inline policy " + policy + " for " + holder + " deleted; previous document: "
                + document(context, holder, policy));
        iam.call(context, holder, "Delete*Policy", "PolicyName", policy);
        return context.done("Inline policy deleted.", holder.link());
    }

    private List<ResponseDocument> attached(PageContext context, PolicyHolder holder) throws IOException {
        return iam.call(context, holder, "ListAttached*Policies", "MaxItems", MAX_ITEMS)
                .members("AttachedPolicies");
    }

    private List<ResponseDocument> inline(PageContext context, PolicyHolder holder) throws IOException {
        return iam.call(context, holder, "List*Policies", "MaxItems", MAX_ITEMS).members("PolicyNames");
    }

    /** Removes all policies, which IAM requires before it deletes a user or group. */
    void removeAll(PageContext context, PolicyHolder holder) throws IOException {
        for (ResponseDocument policy : attached(context, holder))
            iam.call(context, holder, "Detach*Policy", "PolicyArn", policy.text("PolicyArn"));
        for (ResponseDocument policy : inline(context, holder))
            iam.call(context, holder, "Delete*Policy", "PolicyName", policy.text());
    }
}
