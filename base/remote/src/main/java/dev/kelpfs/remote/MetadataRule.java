package dev.kelpfs.remote;

import com.google.protobuf.ByteString;
import dev.kelpfs.wire.filer.Entry;
import dev.kelpfs.wire.filer.FuseAttributes;
import dev.kelpfs.wire.filer.RemoteEntry;
import java.util.Optional;

/**
 * Decides how to update an entry from its remote object. Has no side effects. Source: docs/protocol/filer.md, Remote
 * storage.
 */
public final class MetadataRule {
    /** The action to take on the entry. */
    public enum Action {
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

    private static final int FILE_MODE = 0660;

    private MetadataRule() {}

    /** Returns the entry of an object whose content has not been fetched. Only the storage and bucket of the location are used. */
    public static Entry file(RemoteMounts.Location location, RemoteObject object) {
        return Entry.newBuilder()
                .setAttributes(FuseAttributes.newBuilder()
                        .setFileMode(FILE_MODE)
                        .setFileSize(object.bytes())
                        .setMtime(object.modifiedEpochSeconds())
                        .setCrtime(object.modifiedEpochSeconds()))
                .setRemoteEntry(RemoteEntry.newBuilder()
                        .setStorageName(location.storage())
                        .setRemoteETag(object.etag())
                        .setRemoteMtime(object.modifiedEpochSeconds())
                        .setRemoteSize(object.bytes()))
                .putExtended(
                        RemoteMounts.OBJECT_ATTRIBUTE, ByteString.copyFromUtf8(location.bucket() + "/" + object.key()))
                .build();
    }

    /** Decides what becomes of the entry at the path of an object. */
    public static Action decide(RemoteObject object, Optional<Entry> file) {
        if (file.isEmpty()) return Action.CREATE;
        if (!isUnchanged(file.get())) return Action.KEEP;
        RemoteEntry known = file.get().getRemoteEntry();
        boolean isSame = known.getRemoteETag().equals(object.etag())
                && known.getRemoteSize() == object.bytes()
                && known.getRemoteMtime() == object.modifiedEpochSeconds();
        return isSame ? Action.SAME : Action.UPDATE;
    }

    /** Returns whether a file came from remote storage and has not been modified locally. */
    public static boolean isUnchanged(Entry file) {
        return !file.getIsDirectory() && !RemoteMounts.hasLocalChanges(file);
    }
}
