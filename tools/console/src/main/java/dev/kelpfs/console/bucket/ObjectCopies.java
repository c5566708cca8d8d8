package dev.kelpfs.console.bucket;

import dev.kelpfs.console.html.Html;
import dev.kelpfs.console.page.PageLinks;
import dev.kelpfs.console.page.Visit;
import dev.kelpfs.http.HttpException;
import dev.kelpfs.http.Response;
import java.io.IOException;

/** Copies or moves a single object. */
final class ObjectCopies {
    private static final int PRECONDITION_FAILED = 412;

    private final UserStorage storage;
    private final BucketRights rights;

    ObjectCopies(UserStorage storage, BucketRights rights) {
        this.storage = storage;
        this.rights = rights;
    }

    /** Renders the form, or nothing if the user lacks write permission at the object's location. */
    Html of(Visit visit, String bucket, String key) {
        if (!rights.may(visit, "s3:PutObject", bucket, key)) return Html.NONE;
        return Html.of("""
                <section><h2>Copy or move</h2><form method="post" action="object-copy" class="line">
                <input type="hidden" name="bucket" value="{}"><input type="hidden" name="key" value="{}">
                <input name="to" required placeholder="bucket/folder/ or bucket/folder/name" aria-label="Destination" spellcheck="false">
                <button name="do" value="copy">Copy</button>{}</form></section>
                """, bucket, PageLinks.field(key), rights.may(visit, "s3:DeleteObject", bucket, key)
                        ? Html.of("<button name=\"do\" value=\"move\">Move</button>") : Html.NONE);
    }

    /**
     * Runs a conditional request.
     *
     * @param reason the error message if the precondition fails
     */
    private static void unlessChanged(String reason, Runnable request) {
        try {
            request.run();
        } catch (HttpException refused) {
            throw refused.status() == PRECONDITION_FAILED ? new HttpException(409, reason) : refused;
        }
    }

    Response copy(Visit visit) throws IOException {
        String bucket = visit.required("bucket");
        String key = PageLinks.key(visit.required("key"));
        String to = visit.required("to");
        int slash = to.indexOf('/');
        if (slash < 1) throw new HttpException(400, "the destination must have the form bucket/key, e.g. " + bucket + "/folder/; got " + to);
        String toBucket = to.substring(0, slash);
        String toKey = to.substring(slash + 1) + (to.endsWith("/") ? ObjectList.name(key) : "");
        if (toBucket.equals(bucket) && toKey.equals(key)) throw new HttpException(400, "the source and destination are the same");
        boolean isMove = visit.field("do").equals("move");
        visit.changes("object " + key + " in bucket " + bucket + (isMove ? " moved" : " copied") + " to " + toBucket + "/" + toKey);
        String content = storage.ask(s3 -> s3.headObject(wanted -> wanted.bucket(bucket).key(key)
                .overrideConfiguration(UserStorage.as(visit.session())))).eTag();
        unlessChanged("object " + toBucket + "/" + toKey + " already exists; it was not overwritten", () ->
                storage.ask(s3 -> s3.copyObject(wanted -> wanted.sourceBucket(bucket).sourceKey(key).copySourceIfMatch(content)
                        .destinationBucket(toBucket).destinationKey(toKey).ifNoneMatch("*")
                        .overrideConfiguration(UserStorage.as(visit.session())))));
        if (isMove) {
            unlessChanged(key + " was overwritten during the move, so it was not deleted; the copy has the previous content", () ->
                    storage.ask(s3 -> s3.deleteObject(wanted -> wanted.bucket(bucket).key(key).ifMatch(content)
                            .overrideConfiguration(UserStorage.as(visit.session())))));
        }
        return visit.done(isMove ? "Object moved." : "Object copied.",
                PageLinks.to("object", "bucket", toBucket, "key", toKey));
    }
}
