package dev.kelpfs.filesystem.bucket;

import com.google.protobuf.ByteString;
import dev.kelpfs.entry.EntryMode;
import dev.kelpfs.entry.WriteAttributes;
import dev.kelpfs.filesystem.quota.BucketUsage;
import dev.kelpfs.wire.filer.Entry;

/**
 * How a write relates to an open file. Each commit of an open file replaces the draft that its last one left, so that a file yields one version and one event when it is closed.
 *
 * @param continued the {@link WriteAttributes#DRAFT} value from the writer's last commit; empty if there is none
 * @param staysOpen whether the writer will finish the file later
 */
public record Draft(ByteString continued, boolean staysOpen) {
    /** A write that is complete in itself. */
    public static final Draft NONE = new Draft(ByteString.EMPTY, false);

    /** Returns the draft for a new entry: an empty regular file is about to be written by its creator. */
    public static Draft ofCreated(Entry entry) {
        return new Draft(ByteString.EMPTY, EntryMode.isRegular(entry) && BucketUsage.size(entry) == 0);
    }

    boolean continues(Entry stored) {
        return !continued.isEmpty() && continued.equals(WriteAttributes.draftOf(stored));
    }
}
