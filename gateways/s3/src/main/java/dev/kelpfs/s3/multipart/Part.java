package dev.kelpfs.s3.multipart;

import dev.kelpfs.filesystem.object.StoredObject;
import dev.kelpfs.s3.body.ObjectChecksum;
import dev.kelpfs.s3.object.ObjectAttributes;
import dev.kelpfs.wire.filer.Entry;
import java.util.Locale;
import java.util.Optional;

/**
 * An uploaded part.
 *
 * @param number the part number, from 1 to 10,000
 */
record Part(int number, StoredObject content) {
    static final int MAX_NUMBER = 10_000;

    private static final String SUFFIX = ".part";

    /** Returns a part's file name. Uploading the part again overwrites the file. */
    static String fileName(int number) {
        return String.format(Locale.ROOT, "%04d_upload", number) + SUFFIX;
    }

    /**
     * Parses an entry in an upload's directory, or returns empty if it is not a part. SeaweedFS adds a suffix after the
     * number.
     */
    static Optional<Part> of(Entry entry) {
        String name = entry.getName();
        int end = name.indexOf('_');
        if (!name.endsWith(SUFFIX)
                || end < 1
                || end > 5
                || !name.substring(0, end).chars().allMatch(c -> c >= '0' && c <= '9')) {
            return Optional.empty();
        }
        return Optional.of(new Part(Integer.parseInt(name.substring(0, end)), new StoredObject("", entry)));
    }

    Optional<ObjectChecksum> checksum() {
        return ObjectAttributes.checksum(content.entry().getExtendedMap());
    }
}
