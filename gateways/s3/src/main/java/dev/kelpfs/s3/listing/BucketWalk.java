package dev.kelpfs.s3.listing;

import dev.kelpfs.filesystem.object.VersionVisitor;
import dev.kelpfs.s3.object.ObjectTree;
import dev.kelpfs.s3.protocol.ObjectAddress;
import dev.kelpfs.wire.filer.Entry;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Visits all keys of a bucket in order. It reads one page at a time, so visitors may modify the bucket. */
public final class BucketWalk {
    private static final int PAGE_SIZE = 1000;

    private final ObjectTree objects;

    public BucketWalk(ObjectTree objects) {
        this.objects = objects;
    }

    /** The versions of one key, as of when its page was read. */
    public interface Versions {
        /** Visits the versions, newest first, until the visitor returns false. */
        void forEach(VersionVisitor visitor) throws IOException;
    }

    /** Receives keys one at a time. */
    @FunctionalInterface
    public interface Visitor {
        void visit(String key, Versions versions) throws IOException;
    }

    private record Found(String key, Optional<Entry> object, Optional<Entry> versions) {}

    public void forEach(String bucket, Visitor visitor) throws IOException {
        String last = "";
        while (!Thread.currentThread().isInterrupted()) {
            List<Found> page = new ArrayList<>();
            String after = last;
            KeyWalk.Visitor collector = (key, object, versions) -> {
                if (!key.equals(after)) page.add(new Found(key, object, versions));
                return page.size() < PAGE_SIZE;
            };
            boolean isEnd = new KeyWalk(
                            objects.files(), objects.hasVersions(bucket), () -> PAGE_SIZE + 1 - page.size(), collector)
                    .visit(objects.bucket(bucket), "", last);
            for (Found each : page) {
                ObjectAddress address = new ObjectAddress(bucket, each.key);
                visitor.visit(
                        each.key, versions -> objects.versions(address, each.object, each.versions, "", versions));
            }
            if (isEnd) return;
            last = page.getLast().key;
        }
    }
}
