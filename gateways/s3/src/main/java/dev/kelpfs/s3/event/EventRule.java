package dev.kelpfs.s3.event;

import dev.kelpfs.filesystem.bucket.BucketFiles;
import dev.kelpfs.s3.protocol.XmlWriter;
import java.util.Arrays;
import java.util.List;

/**
 * A rule that selects the bucket events to send to a target. Immutable.
 *
 * @param id the rule ID, unique within the bucket
 * @param form the XML element that represents the rule
 * @param arn the target's ARN
 * @param events event names such as {@code s3:ObjectCreated:*}
 * @param filter the keys that the rule applies to
 */
public record EventRule(String id, Form form, String arn, List<String> events, Filter filter) {
    /** The bucket attribute that holds all rules as an XML document; absent if there are none. */
    public static final String ATTRIBUTE = BucketFiles.NOTIFICATIONS;

    /** The target types that AWS distinguishes. Kelp handles all of them identically. */
    public enum Form {
        QUEUE("QueueConfiguration", "Queue"),
        TOPIC("TopicConfiguration", "Topic"),
        FUNCTION("CloudFunctionConfiguration", "CloudFunction");

        final String element;
        final String target;

        Form(String element, String target) {
            this.element = element;
            this.target = target;
        }
    }

    /** A key prefix and suffix; an empty string matches any key. */
    public record Filter(String prefix, String suffix) {
        /** Matches every key. */
        public static final Filter ALL = new Filter("", "");

        public boolean matches(String key) {
            return key.startsWith(prefix) && key.endsWith(suffix);
        }

        /** Returns whether some key can match both filters. */
        boolean overlaps(Filter other) {
            return (prefix.startsWith(other.prefix) || other.prefix.startsWith(prefix))
                    && (suffix.endsWith(other.suffix) || other.suffix.endsWith(suffix));
        }

        /**
         * Writes the filter with lowercase rule names, which MinIO clients need in order to find a rule when removing
         * it.
         */
        private void write(XmlWriter xml) {
            if (equals(ALL)) return;
            xml.open("Filter").open("S3Key");
            if (!prefix.isEmpty())
                xml.open("FilterRule")
                        .text("Name", "prefix")
                        .text("Value", prefix)
                        .close();
            if (!suffix.isEmpty())
                xml.open("FilterRule")
                        .text("Name", "suffix")
                        .text("Value", suffix)
                        .close();
            xml.close().close();
        }
    }

    public EventRule {
        events = List.copyOf(events);
    }

    /** Returns whether this rule matches an event. */
    public boolean wants(EventType type, String key) {
        return events.stream().anyMatch(type::matches) && filter.matches(key);
    }

    /** Returns whether some event would be sent to the same target twice. */
    boolean overlaps(EventRule other) {
        return TargetArn.parse(arn)
                        .map(TargetArn::id)
                        .equals(TargetArn.parse(other.arn).map(TargetArn::id))
                && filter.overlaps(other.filter)
                && Arrays.stream(EventType.values())
                        .anyMatch(type -> events.stream().anyMatch(type::matches)
                                && other.events.stream().anyMatch(type::matches));
    }

    void write(XmlWriter xml) {
        xml.open(form.element).text("Id", id).text(form.target, arn);
        events.forEach(event -> xml.text("Event", event));
        filter.write(xml);
        xml.close();
    }
}
