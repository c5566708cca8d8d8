package dev.kelpfs.hadoop;

import com.google.protobuf.ByteString;
import dev.kelpfs.entry.EntryMode;
import dev.kelpfs.fs.ModifiedEntry;
import dev.kelpfs.wire.filer.Entry;
import dev.kelpfs.wire.filer.FuseAttributes;
import org.apache.hadoop.fs.permission.FsPermission;
import org.jspecify.annotations.Nullable;

/**
 * Converts between filer entry attributes and Hadoop file attributes. Stateless. Source: docs/protocol/filer.md,
 * Entries, File mode.
 */
final class EntryAttributes {

    private static final int PERMISSIONS = 0777;
    private static final int MILLIS_PER_SECOND = 1000;
    private static final int NANOS_PER_MILLI = 1_000_000;

    private EntryAttributes() {}

    /** Builds the entry for a directory or empty file. The filer sets its timestamps. */
    static Entry created(boolean directory, FsPermission permission, String owner, String group) {
        return Entry.newBuilder()
                .setIsDirectory(directory)
                .setAttributes(FuseAttributes.newBuilder()
                        .setFileMode(mode(permission, directory ? EntryMode.DIRECTORY : 0))
                        .setUserName(owner)
                        .addGroupName(group))
                .build();
    }

    /** Returns the entry marked as open for writing by the given exclusive writer. */
    static Entry openedBy(ByteString writer, Entry file) {
        return file.toBuilder().putExtended(ModifiedEntry.WRITER_KEY, writer).build();
    }

    static Entry withPermission(Entry entry, FsPermission permission) {
        int rest = entry.getAttributes().getFileMode() & ~(PERMISSIONS | EntryMode.STICKY);
        return with(entry, entry.getAttributes().toBuilder().setFileMode(mode(permission, rest)));
    }

    /** Returns the entry with a new owner and group. Null leaves a value unchanged. */
    static Entry withOwner(Entry entry, @Nullable String owner, @Nullable String group) {
        FuseAttributes.Builder attributes = entry.getAttributes().toBuilder();
        if (owner != null) attributes.setUserName(owner);
        if (group != null) attributes.clearGroupName().addGroupName(group);
        return with(entry, attributes);
    }

    /** Returns the entry with new timestamps, in milliseconds since the epoch. -1 leaves a timestamp unchanged. */
    static Entry withTimes(Entry entry, long modifiedMillis, long accessedMillis) {
        FuseAttributes.Builder attributes = entry.getAttributes().toBuilder();
        if (modifiedMillis >= 0)
            attributes.setMtime(modifiedMillis / MILLIS_PER_SECOND).setMtimeNs(nanos(modifiedMillis));
        if (accessedMillis >= 0)
            attributes.setAtime(accessedMillis / MILLIS_PER_SECOND).setAtimeNs(nanos(accessedMillis));
        return with(entry, attributes);
    }

    private static Entry with(Entry entry, FuseAttributes.Builder attributes) {
        return entry.toBuilder().setAttributes(attributes).build();
    }

    private static int mode(FsPermission permission, int rest) {
        return rest | (permission.toShort() & PERMISSIONS) | (permission.getStickyBit() ? EntryMode.STICKY : 0);
    }

    static FsPermission permission(int mode) {
        return new FsPermission((short) ((mode & PERMISSIONS) | ((mode & EntryMode.STICKY) == 0 ? 0 : 01000)));
    }

    static long millis(long seconds, int nanos) {
        return seconds * MILLIS_PER_SECOND + nanos / NANOS_PER_MILLI;
    }

    private static int nanos(long millis) {
        return (int) (millis % MILLIS_PER_SECOND) * NANOS_PER_MILLI;
    }
}
