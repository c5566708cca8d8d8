package dev.kelpfs.console.bucket;

import static dev.kelpfs.console.page.PageLayout.TEMPLATES;

import dev.kelpfs.console.login.LoginSession;
import dev.kelpfs.console.page.Amounts;
import dev.kelpfs.console.page.PageContext;
import dev.kelpfs.http.HttpException;
import dev.kelpfs.http.Response;
import gg.jte.Content;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;
import software.amazon.awssdk.services.s3.model.ExpirationStatus;
import software.amazon.awssdk.services.s3.model.GetBucketLifecycleConfigurationResponse;
import software.amazon.awssdk.services.s3.model.LifecycleExpiration;
import software.amazon.awssdk.services.s3.model.LifecycleRule;
import software.amazon.awssdk.services.s3.model.LifecycleRuleAndOperator;
import software.amazon.awssdk.services.s3.model.LifecycleRuleFilter;
import software.amazon.awssdk.services.s3.model.ListMultipartUploadsResponse;
import software.amazon.awssdk.services.s3.model.ListObjectVersionsResponse;
import software.amazon.awssdk.services.s3.model.ListObjectsV2Response;
import software.amazon.awssdk.services.s3.model.NoncurrentVersionExpiration;

/** The Lifecycle tab: lists a bucket's rules, previews what a new one would delete, and adds or removes one. */
public final class LifecycleRules {
    private static final int MAX_PREVIEW_PAGES = 3;
    private static final int MAX_DAYS = 36_500;

    private final UserStorage storage;

    /** The form for a new rule. Each action is a number of days, or empty if the rule does not have it. */
    public record Draft(String prefix, String days, String noncurrentDays, String uploadDays) {
        private LifecycleRule rule() {
            if ((days + noncurrentDays + uploadDays).isEmpty())
                throw new HttpException(400, "a rule needs a number of days for at least one of its actions");
            LifecycleRule.Builder rule = LifecycleRule.builder()
                    .id("console-"
                            + Integer.toHexString(List.of(prefix, days, noncurrentDays, uploadDays)
                                    .hashCode()))
                    .status(ExpirationStatus.ENABLED)
                    .filter(filter -> filter.prefix(prefix));
            if (!days.isEmpty()) rule.expiration(after -> after.days(parseDays(days)));
            if (!noncurrentDays.isEmpty())
                rule.noncurrentVersionExpiration(after -> after.noncurrentDays(parseDays(noncurrentDays)));
            if (!uploadDays.isEmpty())
                rule.abortIncompleteMultipartUpload(after -> after.daysAfterInitiation(parseDays(uploadDays)));
            return rule.build();
        }
    }

    LifecycleRules(UserStorage storage) {
        this.storage = storage;
    }

    private static int parseDays(String text) {
        if (text.matches("[1-9][0-9]{0,4}") && Integer.parseInt(text) <= MAX_DAYS) return Integer.parseInt(text);
        throw new HttpException(400, "expiration must be between 1 and " + MAX_DAYS + " days, got " + text);
    }

    /** Describes the objects that a rule applies to. */
    @SuppressWarnings("deprecation") // Older clients still set the prefix outside the filter.
    public static String scope(LifecycleRule rule) {
        LifecycleRuleFilter filter = Objects.requireNonNullElse(
                rule.filter(),
                LifecycleRuleFilter.builder().prefix(rule.prefix()).build());
        LifecycleRuleAndOperator all = Objects.requireNonNullElse(
                filter.and(),
                LifecycleRuleAndOperator.builder()
                        .prefix(filter.prefix())
                        .tags(Stream.ofNullable(filter.tag()).toList())
                        .objectSizeGreaterThan(filter.objectSizeGreaterThan())
                        .objectSizeLessThan(filter.objectSizeLessThan())
                        .build());
        List<String> conditions = new ArrayList<>();
        if (all.prefix() != null && !all.prefix().isEmpty()) conditions.add("prefix " + all.prefix());
        all.tags().forEach(tag -> conditions.add("tag " + tag.key() + "=" + tag.value()));
        if (all.objectSizeGreaterThan() != null)
            conditions.add("more than " + Amounts.bytes(all.objectSizeGreaterThan()));
        if (all.objectSizeLessThan() != null) conditions.add("less than " + Amounts.bytes(all.objectSizeLessThan()));
        return conditions.isEmpty() ? "All objects" : "Objects with " + String.join(", ", conditions);
    }

    /** Describes each action of a rule. */
    public static List<String> actions(LifecycleRule rule) {
        List<String> actions = new ArrayList<>();
        LifecycleExpiration expiration = rule.expiration();
        if (expiration != null) {
            if (expiration.days() != null) actions.add("Expire after " + Amounts.count(expiration.days(), "day"));
            if (expiration.date() != null) actions.add("Expire on " + Amounts.utc(expiration.date()) + " UTC");
            if (Boolean.TRUE.equals(expiration.expiredObjectDeleteMarker()))
                actions.add("Remove expired delete markers");
        }
        NoncurrentVersionExpiration noncurrent = rule.noncurrentVersionExpiration();
        if (noncurrent != null) {
            actions.add("Delete noncurrent versions"
                    + (noncurrent.noncurrentDays() == null
                            ? ""
                            : " after " + Amounts.count(noncurrent.noncurrentDays(), "day"))
                    + (noncurrent.newerNoncurrentVersions() == null
                            ? ""
                            : ", except the newest " + noncurrent.newerNoncurrentVersions()));
        }
        if (rule.abortIncompleteMultipartUpload() != null)
            actions.add("Abort incomplete uploads after "
                    + Amounts.count(rule.abortIncompleteMultipartUpload().daysAfterInitiation(), "day"));
        rule.transitions().forEach(to -> actions.add("Transition to " + to.storageClassAsString()));
        rule.noncurrentVersionTransitions()
                .forEach(to -> actions.add("Transition noncurrent versions to " + to.storageClassAsString()));
        return actions;
    }

    private List<LifecycleRule> rules(LoginSession session, String bucket) {
        return storage.setting(s3 -> s3.getBucketLifecycleConfiguration(
                        of -> of.bucket(bucket).overrideConfiguration(UserStorage.as(session))))
                .map(GetBucketLifecycleConfigurationResponse::rules)
                .orElse(List.of());
    }

    Content of(PageContext context, String bucket, boolean mayChange) {
        Draft draft = new Draft(
                context.parameter("prefix"),
                context.parameter("days"),
                context.parameter("noncurrent"),
                context.parameter("uploads"));
        List<String> preview =
                context.parameter("preview").isEmpty() ? List.of() : preview(context, bucket, draft.rule());
        return TEMPLATES.settingsLifecycle(bucket, rules(context.session(), bucket), draft, preview, mayChange);
    }

    private List<String> preview(PageContext context, String bucket, LifecycleRule rule) {
        String prefix = rule.filter().prefix();
        List<String> effects = new ArrayList<>();
        if (rule.expiration() != null)
            effects.add("expire "
                    + expired(
                            context,
                            bucket,
                            prefix,
                            daysAgo(context, rule.expiration().days())));
        if (rule.noncurrentVersionExpiration() != null) {
            Tally versions = noncurrent(
                    context,
                    bucket,
                    prefix,
                    daysAgo(context, rule.noncurrentVersionExpiration().noncurrentDays()));
            effects.add("delete " + (versions.isComplete() ? "" : "at least ")
                    + Amounts.count(versions.objects(), "noncurrent version") + " (" + Amounts.bytes(versions.bytes())
                    + ")");
        }
        if (rule.abortIncompleteMultipartUpload() != null) {
            Instant before =
                    daysAgo(context, rule.abortIncompleteMultipartUpload().daysAfterInitiation());
            ListMultipartUploadsResponse page = storage.call(s3 -> s3.listMultipartUploads(
                    of -> of.bucket(bucket).prefix(prefix).overrideConfiguration(UserStorage.as(context.session()))));
            long count = page.uploads().stream()
                    .filter(upload -> upload.initiated().isBefore(before))
                    .count();
            effects.add("abort " + (Boolean.TRUE.equals(page.isTruncated()) ? "at least " : "")
                    + Amounts.count(count, "incomplete upload"));
        }
        return effects;
    }

    private static Instant daysAgo(PageContext context, int days) {
        return context.now().minus(Duration.ofDays(days));
    }

    private Tally expired(PageContext context, String bucket, String prefix, Instant before) {
        List<ListObjectsV2Response> pages = storage.call(s3 -> s3
                .listObjectsV2Paginator(
                        of -> of.bucket(bucket).prefix(prefix).overrideConfiguration(UserStorage.as(context.session())))
                .stream()
                .limit(MAX_PREVIEW_PAGES)
                .toList());
        Tally tally = Tally.of(pages.stream()
                .flatMap(page -> page.contents().stream())
                .filter(object -> object.lastModified().isBefore(before))
                .toList());
        return Boolean.TRUE.equals(pages.getLast().isTruncated()) ? tally.incomplete() : tally;
    }

    /** A version has been noncurrent since its successor was written. */
    private Tally noncurrent(PageContext context, String bucket, String prefix, Instant before) {
        List<ListObjectVersionsResponse> pages = storage.call(s3 -> s3
                .listObjectVersionsPaginator(
                        of -> of.bucket(bucket).prefix(prefix).overrideConfiguration(UserStorage.as(context.session())))
                .stream()
                .limit(MAX_PREVIEW_PAGES)
                .toList());
        List<Versions.Row> rows =
                pages.stream().flatMap(page -> Versions.rows(page).stream()).toList();
        Tally tally = Tally.EMPTY;
        for (int i = 1; i < rows.size(); i++) {
            Versions.Row row = rows.get(i);
            if (!row.isLatest() && !row.isMarker() && rows.get(i - 1).modified().isBefore(before))
                tally = tally.plus(new Tally(1, row.bytes(), true));
        }
        return Boolean.TRUE.equals(pages.getLast().isTruncated()) ? tally.incomplete() : tally;
    }

    /** Adds or removes one rule, leaving the others unchanged. */
    Response change(PageContext context) throws IOException {
        String bucket = context.required("bucket");
        String removed = context.field("remove");
        List<LifecycleRule> rules = new ArrayList<>(rules(context.session(), bucket));
        if (removed.isEmpty()) {
            LifecycleRule rule = new Draft(
                            context.field("prefix"),
                            context.field("days"),
                            context.field("noncurrent"),
                            context.field("uploads"))
                    .rule();
            context.audit("lifecycle rule added to bucket " + bucket + ": " + scope(rule) + ": "
                    + String.join("; ", actions(rule)));
            rules.add(rule);
        } else {
            if (!rules.removeIf(rule -> removed.equals(rule.id())))
                throw new HttpException(409, "this rule no longer exists");
            context.audit("lifecycle rule " + removed + " removed from bucket " + bucket);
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
                SettingsTab.LIFECYCLE.link(bucket));
    }
}
