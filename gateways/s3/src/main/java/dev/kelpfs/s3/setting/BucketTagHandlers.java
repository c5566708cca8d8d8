package dev.kelpfs.s3.setting;

import dev.kelpfs.http.Response;
import dev.kelpfs.s3.operation.S3Call;
import dev.kelpfs.s3.protocol.S3Error;
import dev.kelpfs.s3.protocol.TagSet;
import dev.kelpfs.s3.protocol.XmlResponses;
import dev.kelpfs.wire.s3.BucketMetadata;
import java.io.IOException;
import java.util.Map;

/** Handlers for bucket tagging. Thread-safe. */
public final class BucketTagHandlers {
    private static final int MAX_TAGS = 50;

    private final BucketSettings settings;

    public BucketTagHandlers(BucketSettings settings) {
        this.settings = settings;
    }

    public Response get(S3Call call) throws IOException {
        Map<String, String> tags =
                BucketSettings.metadata(settings.bucket(call.bucket())).getTagsMap();
        if (tags.isEmpty()) throw S3Error.NO_SUCH_TAG_SET.failure();
        return XmlResponses.of(TagSet.document(tags));
    }

    public Response put(S3Call call) throws IOException {
        Map<String, String> tags = TagSet.parse(call.document(), MAX_TAGS);
        settings.changeMetadata(call.bucket(), metadata -> metadata.clearTags().putAllTags(tags));
        return Response.of(204);
    }

    public Response delete(S3Call call) throws IOException {
        settings.changeMetadata(call.bucket(), BucketMetadata.Builder::clearTags);
        return Response.of(204);
    }
}
