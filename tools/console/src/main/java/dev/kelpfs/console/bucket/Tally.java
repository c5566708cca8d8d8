package dev.kelpfs.console.bucket;

import dev.kelpfs.console.page.Amounts;
import java.util.List;
import software.amazon.awssdk.services.s3.model.S3Object;

/**
 * A number of objects and their total size.
 *
 * @param isComplete false if counting stopped early, so that there may be more
 */
public record Tally(long objects, long bytes, boolean isComplete) {
    static final Tally EMPTY = new Tally(0, 0, true);

    /** Counts listed objects. The empty objects that mark folders are not counted. */
    static Tally of(List<S3Object> listed) {
        return listed.stream()
                .filter(object -> object.size() > 0 || !object.key().endsWith("/"))
                .map(object -> new Tally(1, object.size(), true))
                .reduce(EMPTY, Tally::plus);
    }

    Tally plus(Tally other) {
        return new Tally(objects + other.objects, bytes + other.bytes, isComplete && other.isComplete);
    }

    Tally incomplete() {
        return new Tally(objects, bytes, false);
    }

    /** Returns the number of objects, such as {@code 12} or {@code 10,000+}. */
    public String number() {
        return Amounts.grouped(objects) + (isComplete ? "" : "+");
    }

    public String objectsText() {
        return number() + (objects == 1 && isComplete ? " object" : " objects");
    }

    public String size() {
        return Amounts.bytes(bytes) + (isComplete ? "" : "+");
    }

    /** Returns a text such as {@code 12 objects (3.4 MB)}. */
    @Override
    public String toString() {
        return (isComplete ? "" : "at least ") + Amounts.count(objects, "object") + " (" + Amounts.bytes(bytes) + ")";
    }
}
