package dev.kelpfs.entry;

import com.google.protobuf.ByteString;
import dev.kelpfs.wire.filer.Entry;
import java.util.Optional;

/**
 * The extended attributes by which the filer recognizes the entries of tables. Stateless.
 *
 * <p>Source: docs/design/tables.md, Protected files.
 */
public final class TableAttributes {
    /** Marks a table bucket. */
    public static final String BUCKET = "s3tables.tableBucket";

    /** On the catalog entry of a table or view that Kelp has committed to: its id and locations, as JSON. */
    public static final String STATE = "Kelp-Table";

    /** On a directory that holds the files of a table, until the table is dropped: the table's id. */
    public static final String LOCATION = "Kelp-Table-Location";

    /** On a file that a table references: a {@link Reference}. */
    public static final String REFERENCE = "Kelp-Table-Reference";

    private TableAttributes() {}

    /**
     * A table's claim on a file. It counts only below a directory whose {@link #LOCATION} has the same id.
     *
     * @param version the latest version of the table that added the file
     */
    public record Reference(String tableId, long version) {
        /** Returns a file's reference, or empty if it has none or it is malformed. */
        public static Optional<Reference> of(Entry file) {
            if (!file.containsExtended(REFERENCE)) return Optional.empty();
            String[] parts = text(file, REFERENCE).split(":", 2);
            if (parts.length < 2 || !parts[0].matches("[0-9]{1,18}")) return Optional.empty();
            return Optional.of(new Reference(parts[1], Long.parseLong(parts[0])));
        }

        /** Returns the file with this reference. */
        public Entry addTo(Entry file) {
            return file.toBuilder()
                    .putExtended(REFERENCE, ByteString.copyFromUtf8(version + ":" + tableId))
                    .build();
        }
    }

    public static boolean isTableBucket(Entry bucket) {
        return bucket.containsExtended(BUCKET);
    }

    /** Returns an attribute as text, or an empty string if it is missing. */
    public static String text(Entry entry, String attribute) {
        return entry.getExtendedOrDefault(attribute, ByteString.EMPTY).toStringUtf8();
    }
}
