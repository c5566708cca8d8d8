package dev.kelpfs.namespace;

import com.google.protobuf.ByteString;
import dev.kelpfs.entry.EntryPath;
import dev.kelpfs.namespace.changelog.EntryVersion;
import dev.kelpfs.namespace.changelog.Origin;
import dev.kelpfs.wire.filer.Entry;
import java.util.List;
import java.util.Optional;

/**
 * The state of a path on another filer.
 *
 * @param entry empty if the path was deleted
 * @param renamedPaths the file's current and former paths; empty if it was never renamed
 * @param linkId the hard link id of the deleted or replaced entry; empty if none
 * @param linkState the state shared by that file's remaining hard links; empty if there are none
 */
public record PathState(
        EntryPath path,
        Optional<Entry> entry,
        EntryVersion version,
        Origin origin,
        List<String> renamedPaths,
        ByteString linkId,
        ByteString linkState) {
    public PathState {
        renamedPaths = List.copyOf(renamedPaths);
    }

    /** The result of applying a state locally. */
    public enum Outcome {
        APPLIED,
        /** The state was ignored because the local state is at least as new. */
        OLDER,
        /** The state was not applied because it would remove a directory that is not empty locally. */
        HAS_CONTENTS
    }
}
