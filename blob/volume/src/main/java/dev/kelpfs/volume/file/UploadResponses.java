package dev.kelpfs.volume.file;

import dev.kelpfs.content.JsonResponses;
import dev.kelpfs.core.json.JsonObject;
import dev.kelpfs.http.Response;
import dev.kelpfs.storage.needle.NeedleChecksum;
import dev.kelpfs.storage.volume.AppendResult;
import io.netty.util.AsciiString;

/**
 * Builds responses to successful uploads.
 *
 * <p>Source: docs/protocol/volume-server.md, Uploading a file, Overwriting a file.
 */
final class UploadResponses {
    private static final AsciiString ETAG = AsciiString.cached("ETag");
    private static final AsciiString CONTENT_MD5 = AsciiString.cached("Content-MD5");

    private UploadResponses() {}

    /**
     * Builds the response for an append result.
     *
     * @param result either {@code Stored} or {@code Unchanged}
     */
    static Response of(NeedleUpload upload, AppendResult result) {
        return switch (result) {
            case AppendResult.Stored stored -> stored(upload, stored.checksum());
            case AppendResult.Unchanged unchanged ->
                tagged(Response.of(204), NeedleChecksum.etag(unchanged.checksum()), upload);
            default -> throw new IllegalArgumentException(result + " is a rejection");
        };
    }

    /** Builds a 201 response that describes the stored file. */
    static Response stored(NeedleUpload upload, int checksum) {
        String etag = NeedleChecksum.etag(checksum);
        JsonObject json = new JsonObject()
                .putIfPresent("name", upload.record().name())
                .put("size", upload.prepared().plainBytes())
                .putIfPresent("eTag", etag)
                .putIfPresent("mime", upload.record().mime())
                .putIfPresent("contentMd5", upload.prepared().md5());
        return tagged(JsonResponses.of(upload.request(), 201, json), etag, upload);
    }

    private static Response tagged(Response response, String etag, NeedleUpload upload) {
        return response.header(ETAG, "\"" + etag + "\"")
                .header(CONTENT_MD5, upload.prepared().md5());
    }
}
