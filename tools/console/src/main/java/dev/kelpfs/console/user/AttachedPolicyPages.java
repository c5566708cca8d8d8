package dev.kelpfs.console.user;

import static dev.kelpfs.console.page.PageLayout.TEMPLATES;

import dev.kelpfs.console.bucket.BucketPolicy;
import dev.kelpfs.console.page.Page;
import dev.kelpfs.console.page.PageContext;
import dev.kelpfs.http.HttpException;
import dev.kelpfs.http.Response;
import dev.kelpfs.identity.protocol.ResponseDocument;
import gg.jte.Content;
import java.io.IOException;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;

/** The policies of a user or group: attaches and detaches managed policies, and edits inline policies. */
final class AttachedPolicyPages {
    private static final String MAX_ITEMS = "1000";

    private final Iam iam;

    AttachedPolicyPages(Iam iam) {
        this.iam = iam;
    }

    List<Page> all() {
        return List.of(
                Page.of("policy-attach", this::attach),
                Page.of("policy-detach", this::detach),
                Page.of("inline-policy", this::show),
                Page.of("inline-policy-save", this::store),
                Page.of("inline-policy-delete", this::delete));
    }

    /** Renders the policies section of the user or group page. */
    Content of(PageContext context, PolicyHolder holder) throws IOException {
        List<ResponseDocument> managed = attached(context, holder);
        return TEMPLATES.userAttachedPolicies(
                context.session(),
                holder,
                managed,
                inline(context, holder).stream().map(ResponseDocument::text).toList(),
                attachable(context, managed));
    }

    /** Returns the managed policies that are not yet attached; none if the user may not list policies. */
    private List<ResponseDocument> attachable(PageContext context, List<ResponseDocument> attached) throws IOException {
        Set<String> arns =
                attached.stream().map(policy -> policy.text("PolicyArn")).collect(Collectors.toSet());
        try {
            return iam.call(context, "ListPolicies", "MaxItems", MAX_ITEMS).members("Policies").stream()
                    .filter(policy -> !arns.contains(policy.text("Arn")))
                    .toList();
        } catch (HttpException e) {
            return List.of();
        }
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
        return context.show(
                policy.isEmpty() ? "Create inline policy for " + holder.name() : policy,
                "",
                TEMPLATES.userInlinePolicy(
                        holder, policy, policy.isEmpty() ? PolicyPages.EXAMPLE : document(context, holder, policy)));
    }

    private Response store(PageContext context) throws IOException {
        PolicyHolder holder = PolicyHolder.ofForm(context);
        String policy = context.required("policy");
        String document = BucketPolicy.withoutPlaceholder(context.required("document"));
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
