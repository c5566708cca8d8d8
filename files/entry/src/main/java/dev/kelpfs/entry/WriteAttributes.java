package dev.kelpfs.entry;

import com.google.protobuf.ByteString;
import dev.kelpfs.wire.filer.Entry;

/**
 * The extended attributes with which the filer tracks writes through the file protocols, in buckets that have rules. Stateless.
 *
 * <p>Source: docs/design/buckets.md, Drafts.
 */
public final class WriteAttributes {
    /** A random id that changes whenever the content is written, even with the same size and time. */
    public static final String ID = "Kelp-Write-Id";
    /** Marks content whose writer has not closed the file yet. Only that writer is shown it, and sends the value to continue. */
    public static final String DRAFT = "Kelp-Write-Draft";
    /** The encryption that a draft gets once it is finished, as an {@code EncryptionConfiguration}. */
    public static final String ENCRYPTION = "Kelp-Write-Encryption";
    /** When a null version was written, in nanoseconds since the epoch, if its modification time does not say. */
    public static final String TIME = "Kelp-Write-Time";
    /** Shown, but never stored, on a file whose data remains as a version after the file is deleted or replaced. */
    public static final String RETAINED = "Kelp-Write-Retained";

    /** On the target of a directory rename that takes several commits, until the last one. Identifies the source. */
    public static final String RENAME = "Kelp-Write-Rename";
    /** On the source of such a rename: the target's path. It counts only while the target has {@link #RENAME}. */
    public static final String RENAME_TARGET = "Kelp-Write-Rename-Target";
    /** Shown on a file whose encryption attributes may have been left by earlier content, so that its key is withheld. */
    public static final String UNCERTAIN_KEY = "Kelp-Write-Uncertain-Key";

    private WriteAttributes() {}

    public static boolean isDraft(Entry file) {
        return file.containsExtended(DRAFT);
    }

    /** Returns whether a file is a draft, or a superseded one that still lacks its encryption. */
    public static boolean isUnfinished(Entry file) {
        return isDraft(file) || file.containsExtended(ENCRYPTION);
    }

    /** Returns whether the data of a file that a transaction has found outlives the file, so that no client may delete it. */
    public static boolean isRetained(Entry file) {
        return file.containsExtended(RETAINED);
    }

    /** Returns the value with which a writer continues its draft; empty if there is none. */
    public static ByteString draftOf(Entry written) {
        return written.getExtendedOrDefault(DRAFT, ByteString.EMPTY);
    }
}
