package dev.kelpfs.console.bucket;

import static dev.kelpfs.console.page.PageLayout.TEMPLATES;

import dev.kelpfs.console.login.LoginSession;
import dev.kelpfs.console.page.Page;
import dev.kelpfs.console.page.PageContext;
import dev.kelpfs.console.page.PageLinks;
import dev.kelpfs.http.HttpException;
import dev.kelpfs.http.Response;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import software.amazon.awssdk.services.s3.model.S3Object;

/** Deletes selected objects and folders. It first shows how many objects that affects, and then reports how many it deleted. */
public final class ObjectDeletion {
    private static final int MAX_SELECTED = 1000;

    /** How far the filer's clock may be behind the console's for an undo to find the deletion. */
    private static final Duration MAX_CLOCK_SKEW = Duration.ofSeconds(2);

    private final UserStorage storage;
    private final ObjectCounts counts;

    public ObjectDeletion(UserStorage storage, ObjectCounts counts) {
        this.storage = storage;
        this.counts = counts;
    }

    public Page page() {
        return Page.of("objects-delete", this::delete);
    }

    private Response delete(PageContext context) throws IOException {
        String bucket = context.required("bucket");
        String prefix = PageLinks.key(context.field("prefix"));
        List<String> keys =
                context.fields("key").stream().map(PageLinks::key).distinct().toList();
        List<String> folders =
                context.fields("folder").stream().map(PageLinks::key).distinct().toList();
        // Without the slash, "a" would also delete "ab", and an empty prefix would delete everything.
        for (String folder : folders)
            if (!folder.endsWith("/"))
                throw new HttpException(400, "folder must end with a slash, got \"" + folder + "\"");
        if (keys.size() + folders.size() > MAX_SELECTED)
            throw new HttpException(400, "select at most " + MAX_SELECTED + " items");
        String back = PageLinks.to("objects", "bucket", bucket, "prefix", prefix);
        if (keys.isEmpty() && folders.isEmpty()) return context.done("No items selected.", back);
        List<S3Object> objects = keys.stream()
                .flatMap(key -> find(context.session(), bucket, key))
                .toList();
        if (context.field("confirmed").isEmpty()) {
            Tally tally = Tally.of(objects);
            for (String folder : folders)
                tally = tally.objects() >= ObjectCounts.MAX_OBJECTS
                        ? tally.incomplete()
                        : tally.plus(counts.count(context.session(), new ObjectCounts.Prefix(bucket, folder)));
            return context.show(
                    "Confirm deletion", "", TEMPLATES.bucketConfirmDeletion(bucket, prefix, keys, folders, tally));
        }
        BulkDeleter deleter = new BulkDeleter(storage, context.session());
        try {
            deleter.deleteObjects(bucket, objects);
            for (String folder : folders) deleter.deletePrefix(bucket, folder);
        } finally {
            context.audit(deleter.deleted() + " deleted from bucket " + bucket + ": "
                    + Stream.concat(keys.stream(), folders.stream()).collect(Collectors.joining(", ")));
        }
        return context.done(
                deleter.deleted() + " deleted.",
                back + "&deleted=" + context.now().minus(MAX_CLOCK_SKEW));
    }

    /** Looks up an object by listing, which works without permission to read it. */
    private Stream<S3Object> find(LoginSession session, String bucket, String key) {
        return storage
                .call(s3 -> s3.listObjectsV2(
                        of -> of.bucket(bucket).prefix(key).maxKeys(1).overrideConfiguration(UserStorage.as(session))))
                .contents()
                .stream()
                .filter(object -> object.key().equals(key));
    }
}
