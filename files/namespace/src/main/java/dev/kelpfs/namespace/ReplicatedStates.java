package dev.kelpfs.namespace;

import com.google.protobuf.ByteString;
import com.google.protobuf.CodedOutputStream;
import dev.kelpfs.entry.EntryCodec;
import dev.kelpfs.entry.EntryMode;
import dev.kelpfs.entry.EntryPath;
import dev.kelpfs.namespace.changelog.ChangeLog;
import dev.kelpfs.namespace.changelog.EntryVersion;
import dev.kelpfs.wire.filer.Entry;
import java.io.IOException;
import java.util.Arrays;
import java.util.Comparator;
import java.util.Optional;

/**
 * Applies path states received from other filers. All filers converge on the same state for a path regardless of
 * arrival order. Path rules are not checked and data is not deleted, because the originating filer does both.
 */
final class ReplicatedStates {
    /** Orders two entries when neither has a recorded version. */
    private static final Comparator<Entry> WITHOUT_VERSION = Comparator.<Entry>comparingLong(
                    entry -> entry.getAttributes().getMtime())
            .thenComparingInt(entry -> entry.getAttributes().getMtimeNs())
            .thenComparing(ReplicatedStates::bytes, Arrays::compareUnsigned);

    private final ChangeLog log;
    private final Writes writes;

    ReplicatedStates(ChangeLog log, Writes writes) {
        this.log = log;
        this.writes = writes;
    }

    PathState.Outcome apply(LockedTransaction change, PathState state) throws NamespaceException, IOException {
        EntryPath path = state.path();
        change.held.require(path);
        Optional<Entry> current = change.entries.stored(path);
        if (current.isPresent()) change.held.requireLink(current.get());
        if (state.entry().isPresent()) change.held.requireLink(state.entry().get());
        // Record the renamed paths even if the incoming state is stale, because the local entry may share its data.
        state.entry().ifPresent(entry -> change.steps().addRenamed(entry.getChunksList(), state.renamedPaths()));
        if (!isNewer(state, log.version(path), current)) return PathState.Outcome.OLDER;

        boolean staysDirectory = state.entry().filter(EntryMode::isDirectory).isPresent();
        boolean isDirectory = current.filter(EntryMode::isDirectory).isPresent();
        if (isDirectory && !staysDirectory && !change.entries.isEmpty(path)) return PathState.Outcome.HAS_CONTENTS;
        change.steps().replicate(path, state.version());
        if (state.entry().isPresent()) put(change, path, state.entry().get(), current, state);
        // Log the delete even if there was no local entry, because this filer's followers need it.
        else
            change.steps()
                    .delete(
                            path,
                            current.orElse(
                                    Entry.newBuilder().setName(path.name()).build()),
                            false,
                            state.origin());
        if (!state.linkId().isEmpty() && isNewerLink(state, state.linkId()))
            change.steps().putValue(state.linkId(), state.linkState());
        return PathState.Outcome.APPLIED;
    }

    private void put(LockedTransaction change, EntryPath path, Entry entry, Optional<Entry> current, PathState state)
            throws NamespaceException, IOException {
        writes.createReplicatedParents(change, path, entry, state.origin());
        if (current.isPresent()) change.steps().replace(path, current.get(), entry, state.origin());
        else change.steps().create(path, entry, state.origin());
        if (!entry.getHardLinkId().isEmpty() && isNewerLink(state, entry.getHardLinkId())) {
            change.steps().putValue(entry.getHardLinkId(), ByteString.copyFrom(EntryCodec.encode(entry)));
        }
    }

    /**
     * Returns whether the incoming state is newer than the hard link's shared state, which may have been changed
     * locally through another path.
     */
    private boolean isNewerLink(PathState state, ByteString linkId) throws IOException {
        EntryVersion known = log.linkVersion(linkId);
        return known.equals(EntryVersion.NONE) || state.version().compareTo(known) > 0;
    }

    private static boolean isNewer(PathState state, EntryVersion known, Optional<Entry> current) {
        int order = state.version().compareTo(known);
        if (order != 0 || !known.equals(EntryVersion.NONE)) return order > 0;
        return state.entry().isPresent()
                && (current.isEmpty() || WITHOUT_VERSION.compare(state.entry().get(), current.get()) > 0);
    }

    /** Serializes an entry deterministically, regardless of the order of its extended attributes. */
    static byte[] bytes(Entry entry) {
        byte[] bytes = new byte[entry.getSerializedSize()];
        CodedOutputStream out = CodedOutputStream.newInstance(bytes);
        out.useDeterministicSerialization();
        try {
            entry.writeTo(out);
        } catch (IOException e) {
            throw new IllegalStateException("array does not match the entry's serialized size", e);
        }
        return bytes;
    }
}
