package dev.kelpfs.sync.remote;

import dev.kelpfs.remote.RemoteMounts;
import dev.kelpfs.remote.RemoteMounts.Location;
import dev.kelpfs.wire.filer.Entry;
import dev.kelpfs.wire.filer.RemoteEntry;

/** Decides which remote storage action a changed file requires. Has no side effects. */
final class WriteBackRule {
    /** Action to take on the object. */
    enum Action {
        NOTHING,
        UPLOAD,
        /** The file was renamed: the object has the right content but is still under the old key. */
        MOVE
    }

    private WriteBackRule() {}

    /**
     * Returns the action for a file.
     *
     * @param target expected location of the object
     */
    static Action decide(Entry file, Location target) {
        if (!file.hasRemoteEntry()) return Action.UPLOAD;
        RemoteEntry remote = file.getRemoteEntry();
        if (RemoteMounts.hasLocalChanges(file) && (hasLocalContent(file) || remote.getRemoteSize() == 0))
            return Action.UPLOAD;
        String known = RemoteMounts.objectOf(file);
        // Files mounted by SeaweedFS lack this attribute; their object key is derived from the path.
        return known.isEmpty() || known.equals(target.attribute()) ? Action.NOTHING : Action.MOVE;
    }

    /** Returns whether the content is stored in the cluster rather than only in remote storage. */
    static boolean hasLocalContent(Entry file) {
        return file.getChunksCount() > 0 || !file.getContent().isEmpty();
    }
}
