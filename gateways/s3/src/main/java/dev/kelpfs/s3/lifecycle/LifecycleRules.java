package dev.kelpfs.s3.lifecycle;

import dev.kelpfs.s3.lifecycle.LifecycleRule.Expiration;
import dev.kelpfs.s3.lifecycle.LifecycleRule.Filter;
import dev.kelpfs.s3.lifecycle.LifecycleRule.Noncurrent;
import dev.kelpfs.s3.protocol.S3Error;
import dev.kelpfs.s3.protocol.XmlElement;
import dev.kelpfs.s3.protocol.XmlWriter;
import java.time.Instant;
import java.time.OffsetDateTime;
import java.time.format.DateTimeParseException;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;

/** Parses and serializes the {@code LifecycleConfiguration} document, rejecting unsupported actions. Stateless. */
final class LifecycleRules {
    private static final int MAX_RULES = 1000;
    private static final int MAX_ID_LENGTH = 255;
    private static final int MAX_KEPT = 100;
    private static final String TRANSITION = "Transition";
    private static final String NONCURRENT_TRANSITION = "NoncurrentVersionTransition";

    private LifecycleRules() {}

    /**
     * Parses a document sent by a client.
     *
     * @throws dev.kelpfs.s3.protocol.S3Exception if a rule is invalid or unsupported
     */
    static List<LifecycleRule> parse(byte[] document) {
        List<XmlElement> elements = elements(document);
        List<LifecycleRule> rules = rules(elements);
        if (elements.stream()
                .allMatch(rule ->
                        rule.child("Filter").isPresent() || rule.child("Prefix").isPresent())) return rules;
        throw S3Error.MALFORMED_XML.failure("a rule requires a Filter; use an empty one to match all objects");
    }

    /**
     * Like {@link #parse}, but for stored rules. Accepts rules without a filter, as written by SeaweedFS; these apply
     * to all objects.
     */
    static List<LifecycleRule> ofStored(byte[] document) {
        return rules(elements(document));
    }

    private static List<XmlElement> elements(byte[] document) {
        return XmlElement.parse(document, "LifecycleConfiguration").children("Rule");
    }

    private static List<LifecycleRule> rules(List<XmlElement> elements) {
        if (elements.isEmpty() || elements.size() > MAX_RULES) throw S3Error.MALFORMED_XML.failure();
        List<LifecycleRule> rules = new ArrayList<>();
        Set<String> ids = new HashSet<>();
        for (XmlElement element : elements) {
            LifecycleRule rule = rule(element, rules.size() + 1);
            if (!ids.add(rule.id()))
                throw S3Error.INVALID_ARGUMENT.failure("Rule ID must be unique. Found same ID for more than one rule");
            rules.add(rule);
        }
        return rules;
    }

    private static LifecycleRule rule(XmlElement element, int number) {
        String id = element.text("ID");
        if (id.length() > MAX_ID_LENGTH)
            throw S3Error.INVALID_ARGUMENT.failure("ID length should not exceed allowed limit of 255");
        String status = element.text("Status");
        if (!status.equals("Enabled") && !status.equals("Disabled"))
            throw S3Error.MALFORMED_XML.failure("Status must be Enabled or Disabled");
        Optional<XmlElement> expiration = element.child("Expiration");
        Optional<XmlElement> noncurrent = element.child("NoncurrentVersionExpiration");
        Optional<XmlElement> abort = element.child("AbortIncompleteMultipartUpload");
        List<Transition> transitions = transitions(element);
        if (expiration.isEmpty() && noncurrent.isEmpty() && abort.isEmpty() && transitions.isEmpty()) {
            throw S3Error.INVALID_REQUEST.failure("At least one action needs to be specified in a rule");
        }
        LifecycleRule rule = new LifecycleRule(
                id.isEmpty() ? "rule-" + number : id,
                status.equals("Enabled"),
                filter(element),
                expiration.map(LifecycleRules::expiration).orElse(Expiration.NEVER),
                noncurrent.map(LifecycleRules::noncurrent).orElse(Noncurrent.NEVER),
                abort.map(LifecycleRules::abortDays).orElse(0L),
                transitions,
                LifecycleRun.DAY);
        requireOrder(rule);
        return rule;
    }

    private static List<Transition> transitions(XmlElement rule) {
        List<Transition> all = new ArrayList<>();
        for (XmlElement each : rule.children(TRANSITION)) {
            if (each.child("Days").isPresent() == each.child("Date").isPresent()) {
                throw S3Error.MALFORMED_XML.failure("a Transition must have either Days or Date");
            }
            all.add(new Transition(storageClass(each), false, nonNegativeDays(each, "Days"), date(each), 0));
        }
        for (XmlElement each : rule.children(NONCURRENT_TRANSITION)) {
            if (each.child("NoncurrentDays").isEmpty())
                throw S3Error.MALFORMED_XML.failure(NONCURRENT_TRANSITION + " requires NoncurrentDays");
            all.add(new Transition(
                    storageClass(each), true, nonNegativeDays(each, "NoncurrentDays"), Optional.empty(), kept(each)));
        }
        long distinct = all.stream()
                .map(each -> each.storageClass() + each.isNoncurrent())
                .distinct()
                .count();
        if (distinct == all.size()) return all;
        throw S3Error.INVALID_REQUEST.failure(
                "'StorageClass' must be different for 'Transition' actions in same 'Rule'");
    }

    private static String storageClass(XmlElement transition) {
        String name = transition.text("StorageClass");
        if (Transition.isValidTarget(name)) return name;
        throw S3Error.MALFORMED_XML.failure("objects cannot transition to StorageClass \"" + name + "\"");
    }

    private static long nonNegativeDays(XmlElement transition, String name) {
        long days = transition.child(name).map(LifecycleRules::dayNumber).orElse(0L);
        if (days < 0) throw S3Error.INVALID_ARGUMENT.failure("'" + name + "' in Transition action must be nonnegative");
        return days;
    }

    /** Checks that transitions come before expiration, since an expired object cannot transition. */
    private static void requireOrder(LifecycleRule rule) {
        for (Transition each : rule.transitions()) {
            long end = each.isNoncurrent()
                    ? rule.noncurrent().days()
                    : rule.expiration().days();
            if (end == 0 || each.date().isPresent() || each.days() < end) continue;
            throw S3Error.INVALID_ARGUMENT.failure(
                    "expiration days must be greater than transition days in the same rule, got " + end + " and "
                            + each.days());
        }
    }

    private static Expiration expiration(XmlElement element) {
        if (element.children().size() != 1) {
            throw S3Error.MALFORMED_XML.failure(
                    "Expiration must have exactly one of Days, Date and ExpiredObjectDeleteMarker");
        }
        String removesMarkers = element.text("ExpiredObjectDeleteMarker");
        if (!List.of("", "true", "false").contains(removesMarkers)) {
            throw S3Error.MALFORMED_XML.failure(
                    "ExpiredObjectDeleteMarker must be true or false, got " + removesMarkers);
        }
        return new Expiration(days(element, "Days"), date(element), removesMarkers.equals("true"));
    }

    private static long abortDays(XmlElement element) {
        if (element.child("DaysAfterInitiation").isPresent()) return days(element, "DaysAfterInitiation");
        throw S3Error.MALFORMED_XML.failure("AbortIncompleteMultipartUpload requires DaysAfterInitiation");
    }

    private static Noncurrent noncurrent(XmlElement element) {
        Noncurrent noncurrent = new Noncurrent(days(element, "NoncurrentDays"), kept(element));
        if (noncurrent.equals(Noncurrent.NEVER))
            throw S3Error.MALFORMED_XML.failure("NoncurrentVersionExpiration requires NoncurrentDays");
        return noncurrent;
    }

    private static long kept(XmlElement element) {
        if (element.child("NewerNoncurrentVersions").isEmpty()) return 0;
        long kept = number(element.child("NewerNoncurrentVersions").get());
        if (kept >= 1 && kept <= MAX_KEPT) return kept;
        throw S3Error.INVALID_ARGUMENT.failure("'NewerNoncurrentVersions' must be from 1 to " + MAX_KEPT);
    }

    private static Filter filter(XmlElement rule) {
        if (rule.child("Filter").isPresent() && rule.child("Prefix").isPresent()) {
            throw S3Error.MALFORMED_XML.failure("a rule cannot have both Filter and the legacy Prefix");
        }
        if (rule.child("Filter").filter(each -> each.children().size() > 1).isPresent()) {
            throw S3Error.MALFORMED_XML.failure("multiple Filter conditions must be wrapped in And");
        }
        XmlElement filter = rule.child("Filter")
                .flatMap(each -> each.child("And").or(() -> Optional.of(each)))
                .orElse(rule);
        Map<String, String> tags = new LinkedHashMap<>();
        for (XmlElement tag : filter.children("Tag")) tags.put(tag.text("Key"), tag.text("Value"));
        return new Filter(
                filter.child("Prefix").map(XmlElement::exactText).orElse(""),
                tags,
                filter.child("ObjectSizeGreaterThan")
                        .map(LifecycleRules::number)
                        .orElse(-1L),
                filter.child("ObjectSizeLessThan").map(LifecycleRules::number).orElse(Long.MAX_VALUE),
                rule.child("Prefix").isPresent());
    }

    private static long days(XmlElement action, String name) {
        if (action.child(name).isEmpty()) return 0;
        long days = dayNumber(action.child(name).get());
        if (days < 1)
            throw S3Error.INVALID_ARGUMENT.failure("'" + name + "' for a lifecycle action must be a positive integer");
        return days;
    }

    /** Parses a day count, which the schema limits to 32 bits. */
    private static long dayNumber(XmlElement element) {
        long days = number(element);
        if (days <= Integer.MAX_VALUE) return days;
        throw S3Error.MALFORMED_XML.failure(element.name() + " must be at most " + Integer.MAX_VALUE);
    }

    private static long number(XmlElement element) {
        if (!element.text().matches("-?[0-9]{1,18}"))
            throw S3Error.MALFORMED_XML.failure(element.name() + " must be a number");
        return Long.parseLong(element.text());
    }

    private static Optional<Instant> date(XmlElement expiration) {
        String text = expiration.text("Date");
        if (text.isEmpty()) return Optional.empty();
        try {
            Instant date = OffsetDateTime.parse(text.length() == "2026-12-31".length() ? text + "T00:00:00Z" : text)
                    .toInstant();
            if (date.equals(date.truncatedTo(ChronoUnit.DAYS))) return Optional.of(date);
            throw S3Error.INVALID_ARGUMENT.failure("'Date' must be at midnight GMT");
        } catch (DateTimeParseException e) {
            throw S3Error.MALFORMED_XML.failure("Date must be a date such as 2026-12-31T00:00:00Z, got " + text);
        }
    }

    /** Serializes the rules, each with its ID. */
    static XmlWriter document(List<LifecycleRule> rules) {
        XmlWriter xml = XmlWriter.document("LifecycleConfiguration");
        for (LifecycleRule rule : rules) {
            xml.open("Rule").text("ID", rule.id()).text("Status", rule.isEnabled() ? "Enabled" : "Disabled");
            if (rule.filter().isLegacy()) {
                xml.text("Prefix", rule.filter().prefix());
            } else {
                write(xml.open("Filter"), rule.filter());
                xml.close();
            }
            write(xml, rule.expiration());
            Noncurrent noncurrent = rule.noncurrent();
            if (!noncurrent.equals(Noncurrent.NEVER)) {
                xml.open("NoncurrentVersionExpiration");
                if (noncurrent.days() > 0) xml.text("NoncurrentDays", noncurrent.days());
                if (noncurrent.kept() > 0) xml.text("NewerNoncurrentVersions", noncurrent.kept());
                xml.close();
            }
            if (rule.abortDays() > 0)
                xml.open("AbortIncompleteMultipartUpload")
                        .text("DaysAfterInitiation", rule.abortDays())
                        .close();
            rule.transitions().forEach(each -> write(xml, each));
            xml.close();
        }
        return xml;
    }

    private static void write(XmlWriter xml, Transition transition) {
        if (transition.isNoncurrent()) {
            xml.open(NONCURRENT_TRANSITION).text("NoncurrentDays", transition.days());
            if (transition.kept() > 0) xml.text("NewerNoncurrentVersions", transition.kept());
        } else {
            xml.open(TRANSITION);
            transition
                    .date()
                    .ifPresentOrElse(
                            date -> xml.text("Date", date.toString()), () -> xml.text("Days", transition.days()));
        }
        xml.text("StorageClass", transition.storageClass()).close();
    }

    private static void write(XmlWriter xml, Expiration expiration) {
        if (expiration.days() > 0)
            xml.open("Expiration").text("Days", expiration.days()).close();
        expiration
                .date()
                .ifPresent(date ->
                        xml.open("Expiration").text("Date", date.toString()).close());
        if (expiration.removesMarkers())
            xml.open("Expiration").text("ExpiredObjectDeleteMarker", true).close();
    }

    private static void write(XmlWriter xml, Filter filter) {
        int parts =
                filter.tags().size() + (filter.moreThan() >= 0 ? 1 : 0) + (filter.lessThan() < Long.MAX_VALUE ? 1 : 0);
        boolean isGroup = parts > 1 || (parts == 1 && !filter.prefix().isEmpty());
        if (isGroup) xml.open("And");
        if (!filter.prefix().isEmpty() || parts == 0) xml.text("Prefix", filter.prefix());
        new TreeMap<>(filter.tags())
                .forEach((key, value) ->
                        xml.open("Tag").text("Key", key).text("Value", value).close());
        if (filter.moreThan() >= 0) xml.text("ObjectSizeGreaterThan", filter.moreThan());
        if (filter.lessThan() < Long.MAX_VALUE) xml.text("ObjectSizeLessThan", filter.lessThan());
        if (isGroup) xml.close();
    }
}
