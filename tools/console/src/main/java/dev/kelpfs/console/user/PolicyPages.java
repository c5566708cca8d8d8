package dev.kelpfs.console.user;

import static dev.kelpfs.console.page.PageLayout.TEMPLATES;

import dev.kelpfs.console.bucket.BucketPolicy;
import dev.kelpfs.console.page.Page;
import dev.kelpfs.console.page.PageContext;
import dev.kelpfs.console.page.PageLinks;
import dev.kelpfs.http.HttpException;
import dev.kelpfs.http.Response;
import dev.kelpfs.identity.protocol.ResponseDocument;
import java.io.IOException;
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
                Page.of("policies", this::list),
                Page.of("policy", this::show),
                Page.of("policy-create", this::create),
                Page.of("policy-save", this::store),
                Page.of("policy-delete", this::delete));
    }

    private static String link(String arn) {
        return PageLinks.to("policy", "arn", arn);
    }

    private Response list(PageContext context) throws IOException {
        ResponseDocument page = iam.call(context, "ListPolicies", "Marker", context.parameter("after"));
        return context.show(
                "Policies",
                "s3.policy -list",
                TEMPLATES.userPolicies(page.members("Policies"), page.text("Marker"), EXAMPLE));
    }

    private Response show(PageContext context) throws IOException {
        String arn = context.requiredParameter("arn");
        ResponseDocument policy = iam.call(context, "GetPolicy", "PolicyArn", arn);
        String document = document(context, arn, policy.text("DefaultVersionId"));
        ResponseDocument entities = iam.call(context, "ListEntitiesForPolicy", "PolicyArn", arn);
        List<PolicyHolder> holders = new ArrayList<>();
        for (String user : Iam.texts(entities, "PolicyUsers", "UserName"))
            holders.add(new PolicyHolder(PolicyHolder.USER, user));
        for (String group : Iam.texts(entities, "PolicyGroups", "GroupName"))
            holders.add(new PolicyHolder(PolicyHolder.GROUP, group));
        return context.show(
                policy.text("PolicyName"),
                PageContext.command("s3.policy -get -name=", policy.text("PolicyName")),
                TEMPLATES.userPolicy(arn, document, holders));
    }

    private String document(PageContext context, String arn, String version) throws IOException {
        return Iam.document(iam.call(context, "GetPolicyVersion", "PolicyArn", arn, "VersionId", version)
                .text("Document"));
    }

    private Response create(PageContext context) throws IOException {
        String name = context.required("policy");
        String document = BucketPolicy.withoutPlaceholder(context.required("document"));
        context.audit("policy " + name + " created: " + document);
        String arn = iam.call(context, "CreatePolicy", "PolicyName", name, "PolicyDocument", document)
                .text("Arn");
        return context.done("Policy created. Attach it from a user or group page.", link(arn));
    }

    private Response store(PageContext context) throws IOException {
        String arn = context.required("arn");
        String document = BucketPolicy.withoutPlaceholder(context.required("document"));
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
