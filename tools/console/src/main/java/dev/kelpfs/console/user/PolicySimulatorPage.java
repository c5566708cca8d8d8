package dev.kelpfs.console.user;

import static dev.kelpfs.console.page.PageLayout.TEMPLATES;

import dev.kelpfs.console.bucket.BucketPolicy;
import dev.kelpfs.console.bucket.UserStorage;
import dev.kelpfs.console.page.PageContext;
import dev.kelpfs.identity.protocol.ResponseDocument;
import gg.jte.Content;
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

    private final UserStorage storage;

    /** The decision on one action. */
    public record Result(String action, boolean isAllowed, String reason) {}

    PolicySimulatorPage(Iam iam, UserStorage storage) {
        this.iam = iam;
        this.storage = storage;
    }

    Content of(PageContext context, String user) throws IOException {
        String bucket = context.parameter("bucket");
        return TEMPLATES.userSimulator(user, bucket, bucket.isEmpty() ? List.of() : simulate(context, user, bucket));
    }

    private List<Result> simulate(PageContext context, String user, String bucket) throws IOException {
        String arn = iam.call(context, "GetUser", "UserName", user).text("Arn");
        String policy = BucketPolicy.of(storage, context.session(), bucket);
        List<Result> rows = new ArrayList<>();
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
            rows.add(new Result(
                    check.getFirst(),
                    isAllowed,
                    reason.isEmpty()
                            ? isAllowed
                                    ? "Allowed by permissions granted directly to the user"
                                    : "Implicitly denied (no matching statement)"
                            : reason.replace("ResourcePolicy", "Bucket policy")));
        }
        return rows;
    }
}
