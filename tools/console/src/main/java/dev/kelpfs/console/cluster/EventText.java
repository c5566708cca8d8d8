package dev.kelpfs.console.cluster;

import dev.kelpfs.admin.Event;
import dev.kelpfs.core.json.JsonObject;
import java.time.DateTimeException;
import java.time.Instant;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** Parses stored events and formats them for export. */
final class EventText {
    private static final JsonMapper JSON = new JsonMapper();

    private EventText() {}

    /** Returns the event as a line of the JSONL export. */
    static String export(Event event) {
        return JsonObject.of(json -> json.put("time", event.time().toString())
                .put("user", event.who())
                .put("from", event.from())
                .put("action", event.what())
                .put("result", event.result()));
    }

    /**
     * Parses one event.
     *
     * @throws IllegalArgumentException if the text is not a valid event
     */
    static Event parse(String text) {
        try {
            JsonNode event = JSON.readTree(text);
            return new Event(
                    Instant.parse(event.path("time").asString("")),
                    event.path("who").asString(""),
                    event.path("from").asString(""),
                    event.path("what").asString(""),
                    event.path("result").asString(""));
        } catch (JacksonException | DateTimeException e) {
            throw new IllegalArgumentException("invalid event: " + e.getMessage(), e);
        }
    }
}
