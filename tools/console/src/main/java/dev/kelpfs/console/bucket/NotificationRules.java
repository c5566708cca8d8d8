package dev.kelpfs.console.bucket;

import static dev.kelpfs.console.page.PageLayout.TEMPLATES;

import dev.kelpfs.console.page.PageContext;
import dev.kelpfs.filesystem.FileTree;
import dev.kelpfs.http.Response;
import dev.kelpfs.s3.notification.DeliveryStatus;
import gg.jte.Content;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import software.amazon.awssdk.services.s3.model.FilterRule;
import software.amazon.awssdk.services.s3.model.GetBucketNotificationConfigurationResponse;
import software.amazon.awssdk.services.s3.model.QueueConfiguration;

/** The event notifications section of the bucket settings page. */
public final class NotificationRules {
    private static final int MAX_TARGETS = 200;
    private static final Map<String, List<String>> EVENTS = Map.of(
            "all",
            List.of("s3:ObjectCreated:*", "s3:ObjectRemoved:*", "s3:LifecycleExpiration:*"),
            "created",
            List.of("s3:ObjectCreated:*"),
            "removed",
            List.of("s3:ObjectRemoved:*", "s3:LifecycleExpiration:*"));

    private final UserStorage storage;
    private final FileTree files;

    /**
     * Creates the section.
     *
     * @param files the file tree that stores the notification targets
     */
    NotificationRules(UserStorage storage, FileTree files) {
        this.storage = storage;
        this.files = files;
    }

    private GetBucketNotificationConfigurationResponse rules(PageContext context, String bucket) {
        return storage.call(s3 -> s3.getBucketNotificationConfiguration(
                of -> of.bucket(bucket).overrideConfiguration(UserStorage.as(context.session()))));
    }

    Content of(PageContext context, String bucket, boolean mayChange) throws IOException {
        List<DeliveryStatus> targets = DeliveryStatus.all(files, MAX_TARGETS).stream()
                .filter(each -> !each.kind().isEmpty())
                .toList();
        return TEMPLATES.settingsNotifications(
                bucket, rules(context, bucket).queueConfigurations(), targets, mayChange);
    }

    public static String filter(QueueConfiguration rule) {
        List<FilterRule> rules = rule.filter() == null || rule.filter().key() == null
                ? List.of()
                : rule.filter().key().filterRules();
        return rules.isEmpty()
                ? "None"
                : rules.stream()
                        .map(each -> each.nameAsString() + " " + each.value())
                        .collect(Collectors.joining(", "));
    }

    public static String arn(DeliveryStatus target) {
        return "arn:minio:sqs::" + target.target() + ":" + target.kind();
    }

    /** Adds or removes one rule, leaving the others unchanged. */
    Response change(PageContext context) throws IOException {
        String bucket = context.required("bucket");
        GetBucketNotificationConfigurationResponse current = rules(context, bucket);
        List<QueueConfiguration> rules = new ArrayList<>(current.queueConfigurations());
        String removed = context.field("remove");
        if (removed.isEmpty()) {
            String target = context.required("target");
            String prefix = context.field("prefix");
            List<String> events = EVENTS.getOrDefault(context.field("events"), EVENTS.get("all"));
            context.audit("event notification added to bucket " + bucket + ": destination " + target + ", events "
                    + String.join(", ", events) + (prefix.isEmpty() ? "" : ", prefix " + prefix));
            QueueConfiguration.Builder rule =
                    QueueConfiguration.builder().queueArn(target).eventsWithStrings(events);
            if (!prefix.isEmpty())
                rule.filter(all -> all.key(key -> key.filterRules(
                        FilterRule.builder().name("prefix").value(prefix).build())));
            rules.add(rule.build());
        } else {
            context.audit("event notification " + removed + " removed from bucket " + bucket);
            rules.removeIf(rule -> removed.equals(rule.id()));
        }
        storage.call(s3 -> s3.putBucketNotificationConfiguration(of -> of.bucket(bucket)
                .overrideConfiguration(UserStorage.as(context.session()))
                .notificationConfiguration(all -> all.queueConfigurations(rules)
                        .topicConfigurations(current.topicConfigurations())
                        .lambdaFunctionConfigurations(current.lambdaFunctionConfigurations()))));
        return context.done(
                removed.isEmpty() ? "Event notification added." : "Event notification removed.",
                SettingsTab.NOTIFICATIONS.link(bucket));
    }
}
