package dev.kelpfs.console.user;

import dev.kelpfs.console.page.Html;
import dev.kelpfs.console.page.PageContext;
import dev.kelpfs.console.page.Table;
import dev.kelpfs.identity.protocol.ResponseDocument;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;

/** The policy simulator: shows what a user may do in a bucket, and the deciding statement. */
public final class PolicySimulatorPage {
    private static final List<List<String>> CHECKS = List.of(
            List.of("List objects", "s3:ListBucket", ""),
            List.of("Read objects", "s3:GetObject", "/*"),
            List.of("Write objects", "s3:PutObject", "/*"),
            List.of("Delete objects", "s3:DeleteObject", "/*"),
            List.of("Read previous versions", "s3:GetObjectVersion", "/*"),
            List.of("Delete bucket", "s3:DeleteBucket", ""),
            List.of("Edit bucket policy", "s3:PutBucketPolicy", ""));

    private final Iam iam;
    private final BucketPolicies policies;

    /** Looks up bucket policies. */
    @FunctionalInterface
    public interface BucketPolicies {
        /**
         * Returns the policy document as visible to the logged-in user, or an empty string if there is none or access
         * is denied.
         */
        String of(PageContext context, String bucket);
    }

    PolicySimulatorPage(Iam iam, BucketPolicies policies) {
        this.iam = iam;
        this.policies = policies;
    }

    Html of(PageContext context, String user) throws IOException {
        String bucket = context.parameter("bucket");
        return Html.of("""
                <section id="simulator"><h2>Policy simulator for {}</h2>
                <form method="get" action="user#simulator" class="line"><input type="hidden" name="name" value="{}">
                <input name="bucket" value="{}" required placeholder="Bucket" aria-label="Bucket" spellcheck="false">
                <button>Run simulation</button>
                </form>{}</section>
                """, user, user, bucket, bucket.isEmpty() ? Html.NONE : table(context, user, bucket));
    }

    private Html table(PageContext context, String user, String bucket) throws IOException {
        String arn = iam.call(context, "GetUser", "UserName", user).text("Arn");
        String policy = policies.of(context, bucket);
        List<Html> rows = new ArrayList<>();
        for (List<String> check : CHECKS) {
            ResponseDocument result = iam.call(
                    context,
                    "SimulatePrincipalPolicy",
                    "PolicySourceArn",
                    arn,
                    "ActionNames.member.1",
                    check.get(1),
                    "ResourceArns.member.1",
                    "arn:aws:s3:::" + bucket + check.get(2),
                    "ResourcePolicy",
                    policy);
            boolean isAllowed = result.text("EvalDecision").equals("allowed");
            String reason = result.text("SourcePolicyId");
            rows.add(Html.of(
                    "<tr><th scope=\"row\">{}<td>{}<td class=\"muted\">{}",
                    check.getFirst(),
                    Table.state(isAllowed ? "good" : "bad", isAllowed ? "Allowed" : "Denied"),
                    reason.isEmpty()
                            ? isAllowed
                                    ? "Allowed by permissions granted directly to the user"
                                    : "Implicitly denied (no matching statement)"
                            : reason.replace("ResourcePolicy", "Bucket policy")));
        }
        return Table.of("Simulation results", List.of("Action", "Decision", "Reason"), rows, "");
    }
}
