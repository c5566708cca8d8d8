package dev.kelpfs.admin.files;

import dev.kelpfs.filerclient.FilerClient;
import dev.kelpfs.filerclient.Listing;
import dev.kelpfs.wire.filer.Entry;
import java.io.IOException;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;

/**
 * The number of objects that a listing of a bucket shows: without noncurrent versions, deleted objects and incomplete
 * uploads. Source: docs/protocol/s3.md, Versions on the filer.
 *
 * @param isExact false if the bucket has more entries than were read, so that the number is a lower bound
 */
public record ObjectCount(long objects, boolean isExact) {
    private static final String VERSIONS = ".versions";
    private static final String LATEST = "Seaweed-X-Amz-Latest-Version-";
    private static final String FOLDER_MARKER = "Kelp-Folder-Marker";

    /**
     * Counts by walking the bucket's metadata.
     *
     * @param bucket the bucket's directory
     * @param maxEntries the number of entries after which to stop
     */
    public static ObjectCount of(FilerClient filer, String bucket, long maxEntries) throws IOException {
        long objects = 0;
        long entries = 0;
        Deque<String> directories = new ArrayDeque<>(List.of(bucket));
        while (!directories.isEmpty()) {
            String directory = directories.pop();
            for (Listing listing = filer.list(directory, ""); listing.hasNext(); ) {
                if (entries++ == maxEntries) return new ObjectCount(objects, false);
                Entry entry = listing.next();
                String path = EntryWalk.join(directory, entry.getName());
                if (entry.getIsDirectory() && entry.getName().endsWith(VERSIONS)) {
                    objects += correction(filer, path, entry);
                } else if (!path.equals(EntryWalk.join(bucket, ".uploads"))) {
                    objects += (holds(entry, false) ? 1 : 0) + (holds(entry, true) ? 1 : 0);
                    if (entry.getIsDirectory()) directories.push(path);
                }
            }
        }
        return new ObjectCount(objects, true);
    }

    /** Returns how an object's versions change the count, in which its null version is already included. */
    private static int correction(FilerClient filer, String path, Entry versions) throws IOException {
        if (Buckets.text(versions, LATEST + "File-Name").isEmpty()) return 0;
        String key = path.substring(0, path.length() - VERSIONS.length());
        boolean hasSlash = key.endsWith("/");
        boolean hasNullVersion = filer.find(hasSlash ? key.substring(0, key.length() - 1) : key)
                .filter(entry -> holds(entry, hasSlash))
                .isPresent();
        boolean isDeleted = Buckets.text(versions, LATEST + "Is-Delete-Marker").equals("true");
        return (isDeleted ? 0 : 1) - (hasNullVersion ? 1 : 0);
    }

    /** Returns whether an entry holds the object of its name, with or without a trailing slash. */
    private static boolean holds(Entry entry, boolean withSlash) {
        if (!entry.getIsDirectory()) return !withSlash;
        if (entry.containsExtended(FOLDER_MARKER))
            return withSlash || !entry.getExtendedOrThrow(FOLDER_MARKER).isEmpty();
        // SeaweedFS marks a folder object only with its media type.
        boolean hasEtag = entry.containsExtended("Seaweed-X-Amz-ETag");
        return withSlash ? !hasEtag && !entry.getAttributes().getMime().isEmpty() : hasEtag;
    }
}
