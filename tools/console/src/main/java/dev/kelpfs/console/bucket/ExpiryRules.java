package dev.kelpfs.console.bucket;

import dev.kelpfs.console.login.LoginSession;
import dev.kelpfs.console.page.Amounts;
import dev.kelpfs.console.page.Html;
import dev.kelpfs.console.page.PageContext;
import dev.kelpfs.console.page.PageLinks;
import dev.kelpfs.console.page.Table;
import dev.kelpfs.http.HttpException;
import dev.kelpfs.http.Response;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import software.amazon.awssdk.services.s3.model.ExpirationStatus;
import software.amazon.awssdk.services.s3.model.LifecycleRule;
import software.amazon.awssdk.services.s3.model.ListObjectsV2Response;
import software.amazon.awssdk.services.s3.model.S3Object;

/**
 * The lifecycle rules section: manages expiration rules and previews what they would delete. Other rule types are
 * listed and preserved.
 */
final class ExpiryRules {
    private static final int MAX_PAGES = 3;
    private static final int MAX_DAYS = 36_500;

    private final UserStorage storage;

    ExpiryRules(UserStorage storage) {
        this.storage = storage;
    }

    private List<LifecycleRule> rules(LoginSession session, String bucket) {
        try {
            return storage.call(s3 -> s3.getBucketLifecycleConfiguration(
                            of -> of.bucket(bucket).overrideConfiguration(UserStorage.as(session))))
                    .rules();
        } catch (HttpException e) {
            if (e.status() == 404) return List.of();
            throw e;
        }
    }

    /**
     * Renders the section.
     *
     * @param mayChange whether to show the editing controls
     */
    Html of(PageContext context, String bucket, boolean mayChange) {
        List<Html> rows = new ArrayList<>();
        for (LifecycleRule rule : rules(context.session(), bucket)) {
            rows.add(Html.of(
                    """
                    <tr><th scope="row">{}<td>{}<td>{}""",
                    prefix(rule).isEmpty() ? "All objects" : prefix(rule),
                    rule.expiration() != null && rule.expiration().days() != null
                            ? "Expire after " + Amounts.count(rule.expiration().days(), "day")
                            : "Other",
                    Html.of("""
                            <form method="post" action="bucket-lifecycle"><input type="hidden" name="bucket" value="{}">
                            <button name="remove" value="{}" class="danger">Remove</button></form>""", bucket, rule.id()).when(mayChange)));
        }
        String prefix = context.parameter("prefix");
        String days = context.parameter("days");
        return Html.of(
                """
                <section id="lifecycle"><h2>Lifecycle rules</h2>{}{}</section>
                """,
                Table.of("Lifecycle rules", List.of("Prefix", "Action", "-Remove"), rows, "No lifecycle rules."),
                Html.of(
                                """
                <form method="get" action="bucket#lifecycle" class="line"><input type="hidden" name="name" value="{}">
                <label>Prefix <input name="prefix" value="{}" spellcheck="false"></label>
                <label>Days until expiration <input name="days" type="number" min="1" max="{}" value="{}" required></label>
                <button>Preview rule</button></form>{}
                """,
                                bucket,
                                prefix,
                                MAX_DAYS,
                                days,
                                days.isEmpty() ? Html.NONE : preview(context, bucket, prefix, days(days)))
                        .when(mayChange));
    }

    private static String prefix(LifecycleRule rule) {
        return rule.filter() == null || rule.filter().prefix() == null
                ? ""
                : rule.filter().prefix();
    }

    private static int days(String text) {
        if (text.matches("[1-9][0-9]{0,4}") && Integer.parseInt(text) <= MAX_DAYS) return Integer.parseInt(text);
        throw new HttpException(400, "expiration must be between 1 and " + MAX_DAYS + " days, got " + text);
    }

    private Html preview(PageContext context, String bucket, String prefix, int days) {
        Instant before = context.now().minus(Duration.ofDays(days));
        long objects = 0;
        long bytes = 0;
        String next = null;
        int pages = 0;
        do {
            String token = next;
            ListObjectsV2Response page = storage.call(s3 -> s3.listObjectsV2(of -> of.bucket(bucket)
                    .prefix(prefix)
                    .continuationToken(token)
                    .overrideConfiguration(UserStorage.as(context.session()))));
            for (S3Object object : page.contents()) {
                if (!object.lastModified().isBefore(before)) continue;
                objects++;
                bytes += object.size();
            }
            next = page.nextContinuationToken();
            pages++;
        } while (next != null && pages < MAX_PAGES);
        return Html.of(
                """
                <form method="post" action="bucket-lifecycle" class="line"><input type="hidden" name="bucket" value="{}">
                <input type="hidden" name="prefix" value="{}"><input type="hidden" name="days" value="{}">
                <p>This rule would expire <strong>{}</strong> ({}) today{}.</p><button class="danger">Create rule</button></form>
                """,
                bucket,
                prefix,
                days,
                Amounts.count(objects, "object"),
                Amounts.bytes(bytes),
                next == null ? "" : ", based on the first " + Amounts.grouped(1000L * MAX_PAGES) + " objects");
    }

    /** Adds or removes one rule, leaving the others unchanged. */
    Response change(PageContext context) throws IOException {
        String bucket = context.required("bucket");
        String removed = context.field("remove");
        List<LifecycleRule> rules = new ArrayList<>(rules(context.session(), bucket));
        if (removed.isEmpty()) {
            int days = days(context.required("days"));
            String prefix = context.field("prefix");
            context.audit("lifecycle rule added to bucket " + bucket + ": expire objects with prefix \"" + prefix
                    + "\" after " + Amounts.count(days, "day"));
            rules.add(LifecycleRule.builder()
                    .id("expire-" + days + "d-" + Integer.toHexString(prefix.hashCode()))
                    .status(ExpirationStatus.ENABLED)
                    .filter(filter -> filter.prefix(prefix))
                    .expiration(end -> end.days(days))
                    .build());
        } else {
            context.audit("lifecycle rule " + removed + " removed from bucket " + bucket);
            rules.removeIf(rule -> rule.id().equals(removed));
        }
        if (rules.isEmpty()) {
            storage.call(s3 -> s3.deleteBucketLifecycle(
                    of -> of.bucket(bucket).overrideConfiguration(UserStorage.as(context.session()))));
        } else {
            storage.call(s3 -> s3.putBucketLifecycleConfiguration(of -> of.bucket(bucket)
                    .overrideConfiguration(UserStorage.as(context.session()))
                    .lifecycleConfiguration(all -> all.rules(rules))));
        }
        return context.done(
                removed.isEmpty() ? "Lifecycle rule created." : "Lifecycle rule removed.",
                PageLinks.to("bucket", "name", bucket));
    }
}
