package dev.kelpfs.console.why;

import dev.kelpfs.entry.EntryPath;
import dev.kelpfs.filesystem.FileTree;
import dev.kelpfs.s3.monitoring.RefusedRequests;
import dev.kelpfs.wire.filer.Entry;
import java.io.IOException;
import java.time.DateTimeException;
import java.time.Instant;
import java.util.Optional;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/**
 * A change over S3 that was refused, as its gateway has kept it.
 *
 * @param who the user; empty if that was not known
 * @param what the operation, such as {@code PUT_OBJECT}
 * @param path of the bucket or object at the filer
 * @param code of the error, such as {@code AccessDenied}
 */
public record RefusedRequest(Instant time, String who, String what, EntryPath path, String code, String reason) {
    private static final JsonMapper JSON = new JsonMapper();

    /** Whether a text may be the id of a request, as responses of S3 have it. Names of buckets have no capitals. */
    public static boolean isId(String text) {
        return text.matches("[0-9A-F]{17,32}");
    }

    /** Finds it by the id; empty if it was no change, was not refused, or is older than an hour. */
    public static Optional<RefusedRequest> find(FileTree files, String id) throws IOException {
        Optional<Entry> kept = files.find(RefusedRequests.DIRECTORY.child(id));
        if (kept.isEmpty()) return Optional.empty();
        try {
            JsonNode request = JSON.readTree(kept.get().getContent().toStringUtf8());
            String key = request.path("key").asString("");
            EntryPath bucket = files.buckets().child(request.path("bucket").asString(""));
            return Optional.of(new RefusedRequest(
                    Instant.parse(request.path("time").asString("")), request.path("who").asString(""),
                    request.path("what").asString(""),
                    key.isEmpty() ? bucket : EntryPath.parse(bucket + "/" + key), request.path("code").asString(""),
                    request.path("reason").asString("")));
        } catch (JacksonException | DateTimeException | IllegalArgumentException damaged) {
            throw new IOException("cannot read the stored record of request " + id, damaged);
        }
    }

    /** Such as {@code PUT_OBJECT of /buckets/a/b by anna was refused: AccessDenied, no policy allows it}. */
    public String text() {
        return what + " on " + path + (who.isEmpty() ? "" : " by " + who) + " was rejected: " + code + (reason.isEmpty() ? "" : ", " + reason);
    }
}
