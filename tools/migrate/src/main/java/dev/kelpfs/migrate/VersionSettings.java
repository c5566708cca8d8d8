package dev.kelpfs.migrate;

import dev.kelpfs.migrate.Endpoint.Reply;
import java.io.IOException;
import java.time.Instant;
import java.time.format.DateTimeParseException;
import java.time.temporal.ChronoUnit;
import java.util.HashMap;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;

/**
 * What can change in a version after it has been written, without showing in listings.
 *
 * @param mode the retention mode; empty if there is no retention or it has ended
 * @param until the end of the retention, rounded up to whole seconds as Kelp stores it; empty without a mode
 */
record VersionSettings(Map<String, String> tags, String mode, String until, boolean isHeld) {
    private static final String LOCK = "x-amz-object-lock-";

    /**
     * Reads the settings of a version.
     *
     * @param head the response to a HEAD or GET for it
     */
    static VersionSettings of(Endpoint endpoint, Version version, Reply head, Instant now) throws IOException {
        Map<String, String> tags = new TreeMap<>();
        if (!head.header("x-amz-tagging-count").matches("0?")) {
            Xml document = Xml.parse(endpoint.bytes(version.request("GET").subresource("tagging")));
            document.all("TagSet", "Tag").forEach(tag -> tags.put(tag.text("Key"), tag.text("Value")));
        }
        String date = head.header(LOCK + "retain-until-date");
        Instant until;
        try {
            until = date.isEmpty() ? now : Instant.parse(date);
        } catch (DateTimeParseException e) {
            throw RejectedException.permanent(endpoint, "expected the end of a retention, got " + date);
        }
        boolean isRetained = until.isAfter(now);
        return new VersionSettings(
                tags,
                isRetained ? head.header(LOCK + "mode") : "",
                isRetained
                        ? until.plusNanos(999_999_999)
                                .truncatedTo(ChronoUnit.SECONDS)
                                .toString()
                        : "",
                head.header(LOCK + "legal-hold").equals("ON"));
    }

    /** Returns the headers that give an upload these settings. */
    Map<String, String> headers() {
        Map<String, String> headers = new HashMap<>();
        if (!tags.isEmpty()) headers.put("x-amz-tagging", Call.formOf(tags));
        if (!mode.isEmpty()) headers.putAll(Map.of(LOCK + "mode", mode, LOCK + "retain-until-date", until));
        if (isHeld) headers.put(LOCK + "legal-hold", "ON");
        return headers;
    }

    /** Gives a stored version these settings. Kelp rejects a retention that is weaker than the current one. */
    void applyTo(Endpoint target, Version version, VersionSettings current) throws IOException {
        Call put = version.request("PUT");
        if (!tags.equals(current.tags)) {
            String all = tags.entrySet().stream()
                    .map(tag -> "<Tag><Key>" + Xml.escape(tag.getKey()) + "</Key><Value>" + Xml.escape(tag.getValue())
                            + "</Value></Tag>")
                    .collect(Collectors.joining());
            target.call(put.subresource("tagging").document("<Tagging><TagSet>" + all + "</TagSet></Tagging>"));
        }
        if (isHeld != current.isHeld) {
            target.call(put.subresource("legal-hold")
                    .document("<LegalHold><Status>" + (isHeld ? "ON" : "OFF") + "</Status></LegalHold>"));
        }
        if (!mode.equals(current.mode) || !until.equals(current.until)) {
            String rule = mode.isEmpty()
                    ? ""
                    : "<Mode>" + Xml.escape(mode) + "</Mode><RetainUntilDate>" + until + "</RetainUntilDate>";
            target.call(put.subresource("retention").document("<Retention>" + rule + "</Retention>"));
        }
    }
}
