package dev.kelpfs.s3.object;

import dev.kelpfs.content.ResponseOptions;
import dev.kelpfs.filesystem.object.StoredObject;
import dev.kelpfs.http.Response;
import dev.kelpfs.s3.operation.S3Call;
import dev.kelpfs.s3.protocol.Numbers;
import dev.kelpfs.s3.protocol.S3Error;
import java.util.List;

/**
 * The part of an object that {@code partNumber} selects. A non-multipart object is treated as a single part.
 *
 * @param count the number of parts; 0 if the object is not multipart
 * @param start the offset of the first byte in the object
 * @param end the offset just past the last byte
 */
record PartSelection(long count, long start, long end) {
    static final String PARAMETER = "partNumber";

    /**
     * Returns the part that a request selects.
     *
     * @throws dev.kelpfs.s3.protocol.S3Exception InvalidPart if it does not exist
     */
    static PartSelection of(S3Call call, StoredObject object) {
        if (call.request().headers().contains("range")) {
            throw S3Error.INVALID_REQUEST.failure("Cannot specify both Range header and partNumber query parameter");
        }
        long number = Numbers.atLeast(1, PARAMETER, call.parameter(PARAMETER));
        List<ObjectPart> parts = ObjectPart.of(object);
        if (parts.isEmpty() && number == 1) return new PartSelection(0, 0, object.bytes());
        for (ObjectPart part : parts) {
            if (part.number() == number) return new PartSelection(parts.size(), part.start(), part.end());
        }
        throw S3Error.INVALID_PART.failure("The requested partnumber is not satisfiable: " + number);
    }

    /** Returns the {@code Range} header value for this part. */
    String range() {
        return "bytes=" + start + "-" + (end - 1);
    }

    /** Returns the HeadObject response for this part. */
    Response describe(StoredObject object, ResponseOptions options, boolean withChecksum) {
        Response response = Response.of(end > start ? 206 : 200).headLength(end - start);
        ObjectHeaders.describe(object, response, options, withChecksum);
        if (end > start) response.header("Content-Range", "bytes " + start + "-" + (end - 1) + "/" + object.bytes());
        if (count > 0) response.header("x-amz-mp-parts-count", Long.toString(count));
        return response;
    }
}
