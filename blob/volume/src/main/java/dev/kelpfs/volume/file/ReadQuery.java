package dev.kelpfs.volume.file;

import dev.kelpfs.content.ResponseOptions;
import dev.kelpfs.core.ExpectedChunk;
import dev.kelpfs.http.Query;
import dev.kelpfs.http.Request;
import dev.kelpfs.image.ResizeRequest;
import dev.kelpfs.volume.replication.ForwardedRequest;

/**
 * The query parameters of a read.
 *
 * @param response response header overrides
 * @param readDeleted whether to serve a deleted file that has not been vacuumed yet
 * @param rawManifest {@code cm=false}: serve the manifest of a chunked file instead of its content
 * @param resize how to resize the file if it is an image
 * @param expected what the client knows about the file
 */
record ReadQuery(
        ResponseOptions response,
        boolean readDeleted,
        boolean rawManifest,
        ResizeRequest resize,
        ExpectedChunk expected) {
    /** A read without parameters. */
    static final ReadQuery PLAIN =
            new ReadQuery(ResponseOptions.NONE, false, false, ResizeRequest.NONE, ExpectedChunk.UNKNOWN);

    static ReadQuery of(Request request) {
        if (request.rawQuery().isEmpty() || request.rawQuery().equals(ForwardedRequest.PARAMETER)) return PLAIN;
        Query query = request.query();
        return new ReadQuery(
                ResponseOptions.of(request),
                query.first("readDeleted").orElse("").equals("true"),
                query.first("cm").orElse("").equals("false"),
                ResizeRequest.of(name -> query.first(name).orElse("")),
                ExpectedChunk.parse(query.first(ExpectedChunk.PARAMETER).orElse("")));
    }
}
