package dev.kelpfs.console.user;

import dev.kelpfs.console.html.Html;
import dev.kelpfs.console.html.Table;
import dev.kelpfs.console.page.Page;
import dev.kelpfs.console.page.PageLinks;
import dev.kelpfs.console.page.Visit;
import dev.kelpfs.console.user.Iam.Part;
import dev.kelpfs.http.HttpException;
import dev.kelpfs.http.Response;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/** The policies of a user or group: attaches and detaches managed policies, and edits inline policies. */
final class HeldPolicyPages {
    private static final String MOST = "1000";

    private final Iam iam;

    HeldPolicyPages(Iam iam) {
        this.iam = iam;
    }

    List<Page> all() {
        return List.of(Page.of("policy-give", "", this::give), Page.of("policy-take", "", this::take),
                Page.of("own-policy", "", this::show), Page.of("own-policy-store", "", this::store),
                Page.of("own-policy-delete", "", this::delete));
    }

    /** Renders the policies section of the user or group page. */
    Html of(Visit visit, PolicyHolder holder) throws IOException {
        List<Html> rows = new ArrayList<>();
        Set<String> given = new HashSet<>();
        boolean maySee = visit.session().mayAnywhere("iam:GetPolicy");
        boolean mayGive = visit.session().mayAnywhere("iam:Attach" + holder.kind() + "Policy");
        boolean mayWrite = visit.session().mayAnywhere("iam:Put" + holder.kind() + "Policy");
        for (Part policy : iam.ask(visit, "ListAttached" + holder.kind() + "Policies", holder.parameter(), holder.name(), "MaxItems", MOST)
                .members("AttachedPolicies")) {
            String arn = policy.text("PolicyArn");
            given.add(arn);
            rows.add(Html.of("""
                    <tr><th scope="row">{}<td>Managed<td>{}
                    """, name(PageLinks.to("policy", "arn", arn), policy.text("PolicyName"), maySee), Html.of("""
                    <form method="post" action="policy-take" class="line tight">{}
                    <input type="hidden" name="policy" value="{}"><button>Detach</button></form>
                    """, fields(holder), arn).when(mayGive)));
        }
        for (Part policy : iam.ask(visit, "List" + holder.kind() + "Policies", holder.parameter(), holder.name(), "MaxItems", MOST)
                .members("PolicyNames")) {
            String name = policy.element().getTextContent();
            rows.add(Html.of("""
                    <tr><th scope="row">{}<td>Inline<td>{}
                    """, name(link(holder, name), name, mayWrite), Html.of("""
                    <form method="post" action="own-policy-delete" class="line tight">{}<input type="hidden" name="policy" value="{}">
                    <button class="danger" data-confirm="Delete this policy?">Delete</button></form>
                    """, fields(holder), name).when(mayWrite)));
        }
        return Html.of("""
                <section><h2>Policies</h2>{}
                {}{}</section>
                """, Table.of("Policies", List.of("Name", "Type", "-Actions"), rows, "No policies."),
                mayGive ? choice(visit, holder, given) : Html.NONE,
                Html.of("<p><a class=\"button\" href=\"{}\">Create inline policy for {}</a></p>", link(holder, ""), holder.name())
                        .when(mayWrite));
    }

    private static Html name(String link, String name, boolean maySee) {
        return maySee ? Html.of("<a href=\"{}\">{}</a>", link, name) : Html.of("{}", name);
    }

    private static Html fields(PolicyHolder holder) {
        return Html.of("<input type=\"hidden\" name=\"kind\" value=\"{}\"><input type=\"hidden\" name=\"holder\" value=\"{}\">",
                holder.kind(), holder.name());
    }

    private static String link(PolicyHolder holder, String policy) {
        return PageLinks.to("own-policy", "kind", holder.kind(), "holder", holder.name(), "policy", policy);
    }

    /** Renders a selector of the managed policies not yet attached; nothing if the user may not list policies. */
    private Html choice(Visit visit, PolicyHolder holder, Set<String> given) throws IOException {
        List<Html> options = new ArrayList<>();
        try {
            for (Part policy : iam.ask(visit, "ListPolicies", "MaxItems", MOST).members("Policies")) {
                if (given.contains(policy.text("Arn"))) continue;
                options.add(Html.of("<option value=\"{}\">{}", policy.text("Arn"), policy.text("PolicyName")));
            }
        } catch (HttpException refused) {
            return Html.NONE;
        }
        return Html.of("""
                <form method="post" action="policy-give" class="line">{}<select name="policy" aria-label="Managed policy">{}</select>
                <button>Attach policy</button></form>
                """, fields(holder), Html.join(options)).when(!options.isEmpty());
    }

    private Response give(Visit visit) throws IOException {
        PolicyHolder holder = PolicyHolder.ofForm(visit);
        String policy = visit.required("policy");
        visit.changes("policy " + policy + " attached to " + holder);
        iam.ask(visit, "Attach" + holder.kind() + "Policy", holder.parameter(), holder.name(), "PolicyArn", policy);
        return visit.done("Policy attached.", holder.link());
    }

    private Response take(Visit visit) throws IOException {
        PolicyHolder holder = PolicyHolder.ofForm(visit);
        String policy = visit.required("policy");
        visit.changes("policy " + policy + " detached from " + holder);
        iam.ask(visit, "Detach" + holder.kind() + "Policy", holder.parameter(), holder.name(), "PolicyArn", policy);
        return visit.done("Policy detached.", holder.link());
    }

    private String document(Visit visit, PolicyHolder holder, String policy) throws IOException {
        return Iam.document(iam.ask(visit, "Get" + holder.kind() + "Policy", holder.parameter(), holder.name(), "PolicyName", policy)
                .text("PolicyDocument"));
    }

    private Response show(Visit visit) throws IOException {
        PolicyHolder holder = new PolicyHolder(visit.requiredParameter("kind"), visit.requiredParameter("holder"));
        String policy = visit.parameter("policy");
        Html name = policy.isEmpty() ? PolicyPages.nameField() : Html.of("<input type=\"hidden\" name=\"policy\" value=\"{}\">", policy);
        return visit.show(policy.isEmpty() ? "Create inline policy for " + holder.name() : policy, "", Html.of("""
                <nav class="path" aria-label="Breadcrumb"><ol><li><a href="{}">{}</a></ol></nav>
                <form method="post" action="own-policy-store" class="stack">{}{}{}
                <p><button class="main">Save policy</button></p></form>
                """, holder.link(), holder.name(), fields(holder), name, PolicyPages.editor(policy.isEmpty() ? PolicyPages.EXAMPLE
                        : document(visit, holder, policy))));
    }

    private Response store(Visit visit) throws IOException {
        PolicyHolder holder = PolicyHolder.ofForm(visit);
        String policy = visit.required("policy");
        String document = visit.required("document");
        visit.changes("inline policy " + policy + " of " + holder + " saved: " + document);
        iam.ask(visit, "Put" + holder.kind() + "Policy", holder.parameter(), holder.name(), "PolicyName", policy,
                "PolicyDocument", document);
        return visit.done("Inline policy saved.", holder.link());
    }

    private Response delete(Visit visit) throws IOException {
        PolicyHolder holder = PolicyHolder.ofForm(visit);
        String policy = visit.required("policy");
        visit.changes("inline policy " + policy + " of " + holder + " deleted; previous document: " + document(visit, holder, policy));
        iam.ask(visit, "Delete" + holder.kind() + "Policy", holder.parameter(), holder.name(), "PolicyName", policy);
        return visit.done("Inline policy deleted.", holder.link());
    }
}
