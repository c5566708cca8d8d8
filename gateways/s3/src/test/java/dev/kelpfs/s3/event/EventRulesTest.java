package dev.kelpfs.s3.event;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.kelpfs.s3.protocol.S3Exception;
import java.nio.charset.StandardCharsets;
import java.util.List;
import org.junit.jupiter.api.Test;

class EventRulesTest {
    private static List<EventRule> parse(String rules) {
        String document = "<NotificationConfiguration>" + rules + "</NotificationConfiguration>";
        return EventRules.parse(document.getBytes(StandardCharsets.UTF_8));
    }

    /**
     * Builds a queue configuration.
     *
     * @param filter alternating names and values
     */
    private static String rule(String arn, String event, String... filter) {
        StringBuilder rules = new StringBuilder();
        for (int i = 0; i < filter.length; i += 2) {
            rules.append("<FilterRule><Name>")
                    .append(filter[i])
                    .append("</Name><Value>")
                    .append(filter[i + 1])
                    .append("</Value></FilterRule>");
        }
        return "<QueueConfiguration><Queue>" + arn + "</Queue><Event>" + event + "</Event><Filter><S3Key>" + rules
                + "</S3Key></Filter></QueueConfiguration>";
    }

    private static final String HOOK = "arn:minio:sqs:us-east-1:hook:webhook";

    @Test
    void matchesByEventTypeAndKey() {
        EventRule rule = parse(rule(HOOK, "s3:ObjectCreated:*", "Prefix", "photos/", "suffix", ".jpg"))
                .getFirst();

        assertThat(EventRules.document(List.of(rule)))
                .contains("<Name>prefix</Name><Value>photos/</Value>", "<Name>suffix</Name>");
        assertThat(rule.wants(EventType.COPY, "photos/a.jpg")).isTrue();
        assertThat(rule.wants(EventType.DELETION, "photos/a.jpg")).isFalse();
        assertThat(rule.wants(EventType.PUT, "photos/a.png")).isFalse();
        assertThat(rule.wants(EventType.PUT, "a/photos/a.jpg")).isFalse();
        assertThat(parse(rule(HOOK, "s3:ObjectRemoved:Delete")).getFirst().wants(EventType.DELETE_MARKER, "a"))
                .isFalse();
    }

    /** Tools compare the configuration they read back with the one they sent. */
    @Test
    void rulesRoundTrip() {
        List<EventRule> rules = parse(
                "<TopicConfiguration><Id>t</Id><Topic>arn:aws:sns:eu:1:topic</Topic><Event>s3:ObjectAcl:Put</Event></TopicConfiguration>"
                        + rule(HOOK, "s3:ObjectCreated:Put", "prefix", " a&amp;b"));
        List<EventRule> again = EventRules.parse(EventRules.document(rules).getBytes(StandardCharsets.UTF_8));

        assertThat(again).isEqualTo(rules).hasSize(2);
        assertThat(rules)
                .filteredOn(rule -> rule.arn().equals(HOOK))
                .singleElement()
                .satisfies(
                        rule -> assertThat(rule.wants(EventType.PUT, " a&b/c")).isTrue());
    }

    @Test
    void rejectsIneffectiveRules() {
        assertRejected(rule(HOOK, "s3:ObjectAccessed:Get"), "reads emit no events");
        assertRejected(rule(HOOK, "s3:ObjectCreated"), "'s3:ObjectCreated' is not supported");
        assertRejected(rule(HOOK, "s3:ObjectCreated:*", "middle", "a"), "must be either prefix or suffix");
        assertRejected(rule(HOOK, "s3:ObjectCreated:*", "prefix", "a", "Prefix", "b"), "more than one prefix");
        assertRejected("<QueueConfiguration><Queue>" + HOOK + "</Queue></QueueConfiguration>", "at least one Event");
        assertRejected("<EventBridgeConfiguration/>", "EventBridge is not supported");
        assertRejected(
                "<QueueConfiguration><Queue>q</Queue><Events>e</Events></QueueConfiguration>", "cannot contain Events");
    }

    /** Two rules may match the same events only if they have different targets. */
    @Test
    void rejectsOverlappingRulesForSameTarget() {
        String photos = rule(HOOK, "s3:ObjectCreated:*", "prefix", "photos/");
        assertRejected(
                photos + rule("arn:aws:sqs:eu:1:hook", "s3:ObjectCreated:Put", "prefix", "photos/2026/"), "overlap");
        assertThat(parse(photos + rule(HOOK, "s3:ObjectCreated:*", "prefix", "films/")))
                .hasSize(2);
        assertThat(parse(photos + rule(HOOK, "s3:ObjectRemoved:*", "prefix", "photos/")))
                .hasSize(2);
        assertThat(parse(photos + rule("arn:minio:sqs::other:kafka", "s3:ObjectCreated:*")))
                .hasSize(2);
    }

    private static void assertRejected(String rules, String reason) {
        assertThatThrownBy(() -> parse(rules)).isInstanceOf(S3Exception.class).hasMessageContaining(reason);
    }
}
