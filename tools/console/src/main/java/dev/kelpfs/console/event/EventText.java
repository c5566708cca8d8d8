package dev.kelpfs.console.event;

import dev.kelpfs.shell.event.Event;
import java.time.DateTimeException;
import java.time.Instant;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** Parses events from JSON. */
final class EventText {
    private static final JsonMapper JSON = new JsonMapper();

    private EventText() {}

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
