package dev.kelpfs.console.bucket;

import dev.kelpfs.console.page.PageContext;
import dev.kelpfs.console.page.PageLinks;
import dev.kelpfs.http.HttpException;
import dev.kelpfs.http.Response;
import java.io.IOException;

/** Copies or moves a single object. */
final class ObjectCopies {
    private static final int PRECONDITION_FAILED = 412;

    private final UserStorage storage;

    ObjectCopies(UserStorage storage) {
        this.storage = storage;
    }

    /**
     * Runs a conditional request.
     *
     * @param reason the error message if the precondition fails
     */
    private static void unlessChanged(String reason, Runnable request) {
        try {
            request.run();
        } catch (HttpException e) {
            throw e.status() == PRECONDITION_FAILED ? new HttpException(409, reason) : e;
        }
    }

    Response copy(PageContext context) throws IOException {
        String bucket = context.required("bucket");
        String key = PageLinks.key(context.required("key"));
        String to = context.required("to");
        int slash = to.indexOf('/');
        if (slash < 1)
            throw new HttpException(
                    400, "the destination must have the form bucket/key, e.g. " + bucket + "/folder/; got " + to);
        String toBucket = to.substring(0, slash);
        String toKey = to.substring(slash + 1) + (to.endsWith("/") ? ObjectList.name(key) : "");
        if (toBucket.equals(bucket) && toKey.equals(key))
            throw new HttpException(400, "the source and destination are the same");
        boolean isMove = context.field("do").equals("move");
        context.audit("object " + key + " in bucket " + bucket + (isMove ? " moved" : " copied") + " to " + toBucket
                + "/" + toKey);
        String etag = storage.call(s3 -> s3.headObject(builder ->
                        builder.bucket(bucket).key(key).overrideConfiguration(UserStorage.as(context.session()))))
                .eTag();
        unlessChanged(
                "object " + toBucket + "/" + toKey + " already exists; it was not overwritten",
                () -> storage.call(s3 -> s3.copyObject(builder -> builder.sourceBucket(bucket)
                        .sourceKey(key)
                        .copySourceIfMatch(etag)
                        .destinationBucket(toBucket)
                        .destinationKey(toKey)
                        .ifNoneMatch("*")
                        .overrideConfiguration(UserStorage.as(context.session())))));
        if (isMove) {
            unlessChanged(
                    key + " was overwritten during the move, so it was not deleted; the copy has the previous content",
                    () -> storage.call(s3 -> s3.deleteObject(builder -> builder.bucket(bucket)
                            .key(key)
                            .ifMatch(etag)
                            .overrideConfiguration(UserStorage.as(context.session())))));
        }
        return context.done(
                isMove ? "Object moved." : "Object copied.", PageLinks.to("object", "bucket", toBucket, "key", toKey));
    }
}
