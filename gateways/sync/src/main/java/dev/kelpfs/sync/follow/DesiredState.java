package dev.kelpfs.sync.follow;

import com.google.protobuf.ByteString;
import dev.kelpfs.core.json.JsonObject;
import dev.kelpfs.core.json.JsonText;
import dev.kelpfs.entry.EntryPath;
import dev.kelpfs.filerclient.FilerClient;
import dev.kelpfs.wire.filer.Entry;
import java.io.IOException;
import java.io.InputStream;
import java.time.Instant;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/**
 * The state that an operator has requested for a follower, stored next to the follower's report. The follower reads it
 * before applying its first change, and the process polls it every few seconds. It remains in effect until changed,
 * even across restarts.
 *
 * @param isPaused whether replication is paused
 * @param retried when a retry of the failed paths was last requested; the epoch if never
 * @param skipped failed paths that are not retried until they change, with the time of each skip request
 */
public record DesiredState(boolean isPaused, Instant retried, Map<String, Instant> skipped) {
    public static final DesiredState DEFAULT = new DesiredState(false, Instant.EPOCH);
    private static final JsonMapper JSON = new JsonMapper();
    /** Maximum number of skip requests kept. The follower processes a request long before it is evicted. */
    private static final int MAX_SKIPPED = 100;

    public DesiredState {
        skipped = Map.copyOf(skipped);
    }

    /** Creates a state with no skipped paths. */
    public DesiredState(boolean isPaused, Instant retried) {
        this(isPaused, retried, Map.of());
    }

    /**
     * Returns the path of the state file.
     *
     * @param report report name, as returned by {@link ReportFiles#name}
     */
    public static EntryPath path(String report) {
        return ReportFiles.DIRECTORY.child(
                report.substring(0, report.length() - ReportFiles.SUFFIX.length()) + ".wanted");
    }

    /** Reads the state file from the source filer. */
    public static DesiredState find(FilerClient filer, String report) throws IOException {
        Optional<Entry> file = filer.find(path(report).toString());
        if (file.isEmpty()) return DEFAULT;
        try (InputStream content = filer.data().open(file.get())) {
            return parse(ByteString.readFrom(content));
        }
    }

    /** Returns a copy of this state with the path added to the skipped paths. */
    public DesiredState skipping(String path, Instant now) {
        Map<String, Instant> all = new HashMap<>(skipped);
        if (all.size() >= MAX_SKIPPED) all.values().remove(Collections.min(all.values()));
        all.put(path, now);
        return new DesiredState(isPaused, retried, all);
    }

    /** Returns the paths that were marked as skipped since an earlier state. */
    public List<String> skippedSince(DesiredState before) {
        return skipped.keySet().stream()
                .filter(path -> !Objects.equals(skipped.get(path), before.skipped.get(path)))
                .toList();
    }

    /** Parses the file content. Invalid JSON yields the default state. */
    public static DesiredState parse(ByteString content) {
        try {
            JsonNode root = JSON.readTree(content.toStringUtf8());
            Map<String, Instant> skipped = new HashMap<>();
            for (JsonNode each : root.path("skipped")) {
                skipped.put(
                        each.path("path").asString(""),
                        Instant.ofEpochSecond(each.path("time").asLong(0)));
            }
            return new DesiredState(
                    root.path("paused").asBoolean(false),
                    Instant.ofEpochSecond(root.path("retried").asLong(0)),
                    skipped);
        } catch (JacksonException e) {
            return DEFAULT;
        }
    }

    /** Serializes this state to JSON. */
    public ByteString content() {
        return ByteString.copyFromUtf8(JsonObject.of(json -> json.put("paused", isPaused)
                .put("retried", retried.getEpochSecond())
                .raw(
                        "skipped",
                        JsonText.array(skipped.entrySet().stream()
                                .map(each -> JsonObject.of(one -> one.put("path", each.getKey())
                                        .put("time", each.getValue().getEpochSecond())))
                                .toList()))));
    }
}
