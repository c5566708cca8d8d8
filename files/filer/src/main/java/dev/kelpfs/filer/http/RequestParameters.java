package dev.kelpfs.filer.http;

import dev.kelpfs.http.HttpException;
import dev.kelpfs.http.KnownParameters;
import dev.kelpfs.http.Request;
import java.util.List;
import java.util.stream.Stream;

/**
 * The query parameters of mutating requests. A parameter that belongs to a different kind of request is rejected
 * because it would be silently ignored; for example, a copy with {@code ttl=1d} would never expire. Unknown parameters
 * are allowed.
 *
 * <p>Source: docs/protocol/filer-http.md, Storing a file, Moving, Copying, Deleting.
 */
enum RequestParameters {
    UPLOAD(
            "an upload",
            List.of(
                    "collection",
                    "dataCenter",
                    "dataNode",
                    "disk",
                    "fsync",
                    "maxMB",
                    "mode",
                    "offset",
                    "op",
                    "overwrite",
                    "rack",
                    "replication",
                    "saveInside",
                    "skipCheckParentDir",
                    "ttl")),
    DIRECTORY("directory creation", List.of("fsync", "mode", "skipCheckParentDir")),
    RESUMABLE("a resumable upload", List.of()),
    MOVE("a move", List.of(MoveHandler.FROM, "overwrite")),
    COPY(
            "a copy",
            List.of(
                    CopyHandler.FROM,
                    "copy.dstInode",
                    "copy.dstMtime",
                    "copy.dstSize",
                    "copy.requestId",
                    "copy.srcInode",
                    "copy.srcMtime",
                    "copy.srcSize",
                    "dataOnly",
                    "overwrite")),
    DELETION("a delete", List.of("recursive", "skipChunkDeletion")),
    TAGS("a tag update", List.of(TagRequests.PARAMETER));

    private static final KnownParameters ALL = KnownParameters.of(
            Stream.of(values()).flatMap(kind -> kind.names.stream()).distinct().toList());

    private final String description;

    @SuppressWarnings("ImmutableEnumChecker") // The list is always unmodifiable.
    private final List<String> names;

    RequestParameters(String description, List<String> names) {
        this.description = description;
        this.names = names;
    }

    /**
     * Validates the request's parameters.
     *
     * @throws HttpException 400 if a parameter would have no effect
     */
    void require(Request request) {
        if (request.rawQuery().isEmpty()) return;
        ALL.require(request);
        // Placement and metadata parameters are harmless on a delete, so allow them.
        if (this == DELETION) return;
        for (RequestParameters other : List.of(UPLOAD, MOVE, COPY)) {
            for (String name : other.names) {
                if (names.contains(name) || request.parameter(name).orElse("").isEmpty()) continue;
                String known = names.isEmpty() ? "" : ", which supports " + String.join(", ", names);
                throw new HttpException(
                        400, name + " has no effect on " + description + known + "; nothing was changed");
            }
        }
    }
}
