package dev.kelpfs.shell.remote;

import dev.kelpfs.remote.RemoteMounts;
import dev.kelpfs.remote.RemoteObject;
import dev.kelpfs.wire.filer.Entry;
import dev.kelpfs.wire.filer.RemoteEntry;
import java.util.Optional;

/**
 * Decides how to update an entry from its remote object. Has no side effects. Source: docs/protocol/filer.md, Remote
 * storage.
 */
final class MetadataRule {
    /** The action to take on the entry. */
    enum Action {
        CREATE,
        /** The object was overwritten: update the entry's attributes and drop the cached content. */
        UPDATE,
        SAME,
        /** The file was created or modified locally, so keep it. */
        KEEP,
        DELETE,
        /** The object is skipped because its key is not a valid path. */
        UNUSABLE
    }

    private MetadataRule() {}

    static Action decide(RemoteObject object, Optional<Entry> file) {
        if (file.isEmpty()) return Action.CREATE;
        if (!isUnchanged(file.get())) return Action.KEEP;
        RemoteEntry known = file.get().getRemoteEntry();
        boolean isSame = known.getRemoteETag().equals(object.etag())
                && known.getRemoteSize() == object.bytes()
                && known.getRemoteMtime() == object.modifiedEpochSeconds();
        return isSame ? Action.SAME : Action.UPDATE;
    }

    /** Returns whether a file came from remote storage and has not been modified locally. */
    static boolean isUnchanged(Entry file) {
        return !file.getIsDirectory() && !RemoteMounts.hasLocalChanges(file);
    }
}
