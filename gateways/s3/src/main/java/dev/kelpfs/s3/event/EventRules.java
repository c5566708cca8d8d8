package dev.kelpfs.s3.event;

import com.google.protobuf.ByteString;
import dev.kelpfs.core.Md5;
import dev.kelpfs.s3.event.EventRule.Filter;
import dev.kelpfs.s3.event.EventRule.Form;
import dev.kelpfs.s3.protocol.S3Error;
import dev.kelpfs.s3.protocol.S3Exception;
import dev.kelpfs.s3.protocol.XmlElement;
import dev.kelpfs.s3.protocol.XmlWriter;
import dev.kelpfs.wire.filer.Entry;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.HexFormat;
import java.util.List;
import java.util.Locale;
import java.util.Set;

/** Parses and serializes a bucket's notification configuration. Stateless. */
public final class EventRules {
    /** The document's root element. */
    public static final String ROOT = "NotificationConfiguration";

    private static final String ACCESS_EVENT_PREFIX = "s3:ObjectAccessed:";
    private static final List<String> UNSUPPORTED_PREFIXES = List.of(
            ACCESS_EVENT_PREFIX,
            "s3:BucketCreated:",
            "s3:BucketRemoved:",
            "s3:ObjectRestore:",
            "s3:ObjectTransition:",
            "s3:Replication:",
            "s3:Scanner:");
    private static final int MAX_RULES = 100;
    private static final int MAX_KEY_BYTES = 1024;

    private EventRules() {}

    /** Returns a bucket's rules. */
    public static List<EventRule> of(Entry bucket) {
        ByteString stored = bucket.getExtendedOrDefault(EventRule.ATTRIBUTE, ByteString.EMPTY);
        return stored.isEmpty() ? List.of() : parse(stored.toByteArray());
    }

    /**
     * Parses and validates a notification configuration.
     *
     * @throws S3Exception MalformedXML, InvalidArgument, or NotImplemented for unsupported features
     */
    public static List<EventRule> parse(byte[] document) {
        XmlElement root = XmlElement.parse(document, ROOT);
        if (root.child("EventBridgeConfiguration").isPresent()) {
            throw S3Error.NOT_IMPLEMENTED.failure(
                    "EventBridge is not supported; specify another target; nothing was changed");
        }
        List<EventRule> rules = new ArrayList<>();
        for (Form form : Form.values()) {
            for (XmlElement element : root.children(form.element)) rules.add(rule(form, element));
        }
        if (rules.size() > MAX_RULES)
            throw invalid("a bucket can have at most " + MAX_RULES + " rules, got " + rules.size());
        Set<String> ids = new HashSet<>();
        for (int i = 0; i < rules.size(); i++) {
            EventRule rule = rules.get(i);
            if (!ids.add(rule.id())) throw invalid("Same ID used for multiple configurations: " + rule.id());
            for (EventRule other : rules.subList(0, i)) {
                if (rule.overlaps(other))
                    throw invalid("Configurations overlap: " + other.id() + " and " + rule.id()
                            + " send the same events for the same keys to the same target");
            }
        }
        return rules;
    }

    /**
     * Creates the rule for a notification listener. Tolerates MinIO event types that Kelp never emits, such as reads,
     * because MinIO clients request them by default.
     *
     * @throws S3Exception InvalidArgument
     */
    public static EventRule ofListener(List<String> events, Filter filter) {
        for (String event : events) {
            if (!EventType.isKnown(event) && UNSUPPORTED_PREFIXES.stream().noneMatch(event::startsWith))
                throw unknown(event);
        }
        if (events.stream().noneMatch(EventType::isKnown)) throw unknown(events.getFirst());
        return new EventRule("", Form.QUEUE, "", events, filter);
    }

    private static EventRule rule(Form form, XmlElement element) {
        String arn = element.text(form.target);
        List<String> events =
                element.children("Event").stream().map(XmlElement::text).toList();
        if (arn.isEmpty() || events.isEmpty()) {
            throw S3Error.MALFORMED_XML.failure(
                    form.element + " requires a " + form.target + " and at least one Event");
        }
        for (String event : events) {
            if (!EventType.isKnown(event)) throw unknown(event);
        }
        Filter filter = filter(element);
        String id = element.text("Id");
        // Generated IDs must be deterministic, or tools that diff the configuration would see spurious changes.
        String generatedId = HexFormat.of().formatHex(Md5.of((arn + events + filter).getBytes(StandardCharsets.UTF_8)));
        return new EventRule(id.isEmpty() ? generatedId : id, form, arn, events, filter);
    }

    private static S3Exception unknown(String event) {
        return invalid("The event '" + event + "' is not supported for notifications"
                + (event.startsWith(ACCESS_EVENT_PREFIX)
                        ? ": reads emit no events; use the audit log or the access log"
                        : ""));
    }

    private static Filter filter(XmlElement element) {
        String prefix = "";
        String suffix = "";
        List<XmlElement> rules = element.child("Filter")
                .flatMap(filter -> filter.child("S3Key"))
                .map(key -> key.children("FilterRule"))
                .orElse(List.of());
        Set<String> seen = new HashSet<>();
        for (XmlElement rule : rules) {
            String name = rule.text("Name").toLowerCase(Locale.ROOT);
            String value = rule.child("Value").map(XmlElement::exactText).orElse("");
            if (!seen.add(name)) throw invalid("Cannot specify more than one " + name + " rule in a filter.");
            if (value.getBytes(StandardCharsets.UTF_8).length > MAX_KEY_BYTES) {
                throw invalid("a filter value is limited to " + MAX_KEY_BYTES + " bytes, the maximum key length");
            }
            switch (name) {
                case "prefix" -> prefix = value;
                case "suffix" -> suffix = value;
                default -> throw invalid("filter rule name must be either prefix or suffix, got " + rule.text("Name"));
            }
        }
        return new Filter(prefix, suffix);
    }

    private static S3Exception invalid(String message) {
        return S3Error.INVALID_ARGUMENT.failure(message);
    }

    /** Serializes rules as an XML document. */
    public static String document(List<EventRule> rules) {
        XmlWriter xml = XmlWriter.document(ROOT);
        rules.forEach(rule -> rule.write(xml));
        return xml.end();
    }
}
