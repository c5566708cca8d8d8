package dev.kelpfs.s3.website;

import com.google.protobuf.ByteString;
import dev.kelpfs.http.Response;
import dev.kelpfs.s3.operation.S3Call;
import dev.kelpfs.s3.operation.S3Handler;
import dev.kelpfs.s3.operation.S3Operation;
import dev.kelpfs.s3.protocol.S3Error;
import dev.kelpfs.s3.setting.BucketSettings;
import dev.kelpfs.wire.filer.Entry;
import java.io.IOException;
import java.util.Map;

/** Gets, sets and deletes the website configurations of buckets. Thread-safe. */
public final class WebsiteHandlers {
    private static final String ATTRIBUTE = "Kelp-Website";
    private static final int MAX_BYTES = 32 << 10;

    private final BucketSettings settings;

    public WebsiteHandlers(BucketSettings settings) {
        this.settings = settings;
    }

    public Map<S3Operation, S3Handler> all() {
        return Map.of(
                S3Operation.GET_BUCKET_WEBSITE, this::get,
                S3Operation.PUT_BUCKET_WEBSITE, this::put,
                S3Operation.DELETE_BUCKET_WEBSITE, this::delete);
    }

    /**
     * Returns a bucket's configuration as it was sent.
     *
     * @throws dev.kelpfs.s3.protocol.S3Exception NoSuchWebsiteConfiguration
     */
    static ByteString document(Entry bucket) {
        if (!bucket.containsExtended(ATTRIBUTE)) throw S3Error.NO_SUCH_WEBSITE_CONFIGURATION.failure();
        return bucket.getExtendedOrThrow(ATTRIBUTE);
    }

    private Response get(S3Call call) throws IOException {
        return Response.of(200)
                .header("Content-Type", "application/xml")
                .body(document(settings.bucket(call.bucket())).toByteArray());
    }

    private Response put(S3Call call) throws IOException {
        byte[] document = call.document();
        if (document.length > MAX_BYTES) {
            throw S3Error.INVALID_ARGUMENT.failure(
                    "a website configuration is limited to " + MAX_BYTES + " bytes, got " + document.length);
        }
        Website.parse(document);
        settings.change(call.bucket(), bucket -> bucket.putExtended(ATTRIBUTE, ByteString.copyFrom(document)));
        return Response.of(200);
    }

    private Response delete(S3Call call) throws IOException {
        settings.change(call.bucket(), bucket -> bucket.removeExtended(ATTRIBUTE));
        return Response.of(204);
    }
}
