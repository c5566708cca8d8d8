package dev.kelpfs.console.cluster;

import dev.kelpfs.entry.EntryPath;
import dev.kelpfs.filesystem.FileTree;
import dev.kelpfs.s3.monitoring.RejectedRequests;
import dev.kelpfs.wire.filer.Entry;
import java.io.IOException;
import java.time.DateTimeException;
import java.time.Instant;
import java.util.Optional;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/**
 * A rejected S3 write request, as recorded by its gateway.
 *
 * @param who the user; empty if unknown
 * @param what the operation, such as {@code PUT_OBJECT}
 * @param path filer path of the bucket or object
 * @param code the error code, such as {@code AccessDenied}
 */
public record RejectedRequest(Instant time, String who, String what, EntryPath path, String code, String reason) {
    private static final JsonMapper JSON = new JsonMapper();

    /** Returns whether the text looks like an S3 request ID. Bucket names cannot contain uppercase letters. */
    public static boolean isId(String text) {
        return text.matches("[0-9A-F]{17,32}");
    }

    /** Looks up a request by ID; empty if it was not a write, was not rejected, or is more than an hour old. */
    public static Optional<RejectedRequest> find(FileTree files, String id) throws IOException {
        Optional<Entry> stored = files.find(RejectedRequests.DIRECTORY.child(id));
        if (stored.isEmpty()) return Optional.empty();
        try {
            JsonNode request = JSON.readTree(stored.get().getContent().toStringUtf8());
            String key = request.path("key").asString("");
            EntryPath bucket = files.buckets().child(request.path("bucket").asString(""));
            return Optional.of(new RejectedRequest(
                    Instant.parse(request.path("time").asString("")),
                    request.path("who").asString(""),
                    request.path("what").asString(""),
                    key.isEmpty() ? bucket : EntryPath.parse(bucket + "/" + key),
                    request.path("code").asString(""),
                    request.path("reason").asString("")));
        } catch (JacksonException | DateTimeException | IllegalArgumentException e) {
            throw new IOException("cannot read the stored record of request " + id, e);
        }
    }

    /**
     * Returns a summary such as {@code PUT_OBJECT on /buckets/a/b by anna was rejected: AccessDenied, no policy allows
     * it}.
     */
    public String text() {
        return what + " on " + path + (who.isEmpty() ? "" : " by " + who) + " was rejected: " + code
                + (reason.isEmpty() ? "" : ", " + reason);
    }
}
