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
 * What people want a follower to do. It lies beside the report of the follower, which reads it before its first change; its process looks
 * for it every few seconds. It holds until it is changed, also for the next start.
 *
 * @param isPaused whether no changes are applied
 * @param retried when somebody last wanted the failed paths to be tried again; 1970 for never
 * @param skipped failed paths that are not tried again before they change, with the time at which somebody wanted that
 */
public record WantedState(boolean isPaused, Instant retried, Map<String, Instant> skipped) {
    public static final WantedState USUAL = new WantedState(false, Instant.EPOCH);
    private static final JsonMapper JSON = new JsonMapper();
    /** The follower has obeyed long before so many more are wanted. */
    private static final int MOST_SKIPPED = 100;

    public WantedState {
        skipped = Map.copyOf(skipped);
    }

    /** Without skipped paths. */
    public WantedState(boolean isPaused, Instant retried) {
        this(isPaused, retried, Map.of());
    }

    /** Its file. @param report name of the report, as {@link ReportFiles#name} has it */
    public static EntryPath path(String report) {
        return ReportFiles.DIRECTORY.child(report.substring(0, report.length() - ReportFiles.ENDING.length()) + ".wanted");
    }

    /** Reads the file at the filer that is followed. */
    public static WantedState find(FilerClient filer, String report) throws IOException {
        Optional<Entry> file = filer.find(path(report).toString());
        if (file.isEmpty()) return USUAL;
        try (InputStream content = filer.data().open(file.get())) {
            return parse(ByteString.readFrom(content));
        }
    }

    /** The same, with one more path that is not tried again. */
    public WantedState skipping(String path, Instant now) {
        Map<String, Instant> all = new HashMap<>(skipped);
        if (all.size() >= MOST_SKIPPED) all.values().remove(Collections.min(all.values()));
        all.put(path, now);
        return new WantedState(isPaused, retried, all);
    }

    /** The paths that somebody wants to be skipped since an earlier state. */
    public List<String> skippedSince(WantedState before) {
        return skipped.keySet().stream().filter(path -> !Objects.equals(skipped.get(path), before.skipped.get(path))).toList();
    }

    /** Reads its content. What is no JSON counts as nothing wanted. */
    public static WantedState parse(ByteString content) {
        try {
            JsonNode wanted = JSON.readTree(content.toStringUtf8());
            Map<String, Instant> skipped = new HashMap<>();
            for (JsonNode each : wanted.path("skipped")) {
                skipped.put(each.path("path").asString(""), Instant.ofEpochSecond(each.path("time").asLong(0)));
            }
            return new WantedState(
                    wanted.path("paused").asBoolean(false), Instant.ofEpochSecond(wanted.path("retried").asLong(0)), skipped);
        } catch (JacksonException damaged) {
            return USUAL;
        }
    }

    /** The content of the file. */
    public ByteString content() {
        return ByteString.copyFromUtf8(JsonObject.of(json -> json.put("paused", isPaused).put("retried", retried.getEpochSecond())
                .raw("skipped", JsonText.array(skipped.entrySet().stream().map(each -> JsonObject.of(one -> one
                        .put("path", each.getKey()).put("time", each.getValue().getEpochSecond()))).toList()))));
    }
}
