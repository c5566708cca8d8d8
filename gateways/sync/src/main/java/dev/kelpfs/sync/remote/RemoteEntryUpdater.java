package dev.kelpfs.sync.remote;

import com.google.protobuf.ByteString;
import dev.kelpfs.chunks.EntryContent;
import dev.kelpfs.core.EpochNanos;
import dev.kelpfs.core.FileId;
import dev.kelpfs.entry.ChunkIds;
import dev.kelpfs.entry.ContentAttributes;
import dev.kelpfs.entry.EntryName;
import dev.kelpfs.filerclient.FilerClient;
import dev.kelpfs.filerclient.FilerException;
import dev.kelpfs.filerclient.FilerException.Reason;
import dev.kelpfs.remote.RemoteMounts;
import dev.kelpfs.remote.RemoteMounts.Location;
import dev.kelpfs.remote.RemoteObject;
import dev.kelpfs.wire.filer.Entry;
import dev.kelpfs.wire.filer.FileChunk;
import dev.kelpfs.wire.filer.RemoteEntry;
import dev.kelpfs.wire.filer.UpdateEntryRequest;
import dev.kelpfs.wire.filer.WriteCondition;
import dev.kelpfs.wire.filer.WriteCondition.Clause;
import dev.kelpfs.wire.filer.WriteCondition.Kind;
import java.io.IOException;
import java.util.List;
import java.util.Optional;

/**
 * Records remote object metadata in file entries, unless the file content has changed in the meantime.
 *
 * <p>Source: docs/protocol/filer.md, Remote storage.
 */
record RemoteEntryUpdater(FilerClient filer) {
    private static final String GATEWAY_TAG = "Seaweed-X-Amz-ETag";

    /** Result of an update. */
    enum Outcome {
        STORED,
        /** The file content has changed. */
        CHANGED,
        DELETED
    }

    /** Records that the object matches the file's content. */
    Outcome markInSync(String path, Entry file, Location location, RemoteObject object) throws IOException {
        long written = file.getChunksList().stream()
                .mapToLong(FileChunk::getModifiedTsNs)
                .max()
                .orElse(0);
        long same = Math.max(written, object.modifiedEpochSeconds() * EpochNanos.PER_SECOND);
        return update(
                path,
                file,
                withObjectAttribute(file, location)
                        .setRemoteEntry(remote(location, object).setLastLocalSyncTsNs(same))
                        .build(),
                true);
    }

    /** Makes the file remote-only, discarding its local content in favor of the remote object's. */
    Outcome adoptRemoteContent(String path, Entry file, Location location, RemoteObject object) throws IOException {
        Entry.Builder replaced = ContentAttributes.remove(withObjectAttribute(file, location))
                .clearChunks()
                .clearContent();
        replaced.getAttributesBuilder()
                .clearMd5()
                .setFileSize(object.bytes())
                .setMtime(object.modifiedEpochSeconds())
                .clearMtimeNs();
        return update(
                path, file, replaced.setRemoteEntry(remote(location, object)).build(), true);
    }

    /**
     * Records that the object holds an earlier version of the file, uploaded from this cluster. The next upload may
     * overwrite it, because no other client has changed it.
     */
    Outcome markStale(String path, Entry file, Location location, RemoteObject object) throws IOException {
        return update(
                path,
                file,
                withObjectAttribute(file, location)
                        .setRemoteEntry(RemoteEntry.newBuilder()
                                .setStorageName(location.storage())
                                .setRemoteETag(object.etag()))
                        .build(),
                true);
    }

    /** Detaches the file from remote storage. Its content must be stored locally. */
    Outcome detach(String path, Entry file) throws IOException {
        return update(
                path,
                file,
                file.toBuilder()
                        .clearRemoteEntry()
                        .removeExtended(RemoteMounts.OBJECT_ATTRIBUTE)
                        .build(),
                false);
    }

    private static Entry.Builder withObjectAttribute(Entry file, Location location) {
        return file.toBuilder()
                .putExtended(RemoteMounts.OBJECT_ATTRIBUTE, ByteString.copyFromUtf8(location.attribute()));
    }

    private static RemoteEntry.Builder remote(Location location, RemoteObject object) {
        return RemoteEntry.newBuilder()
                .setStorageName(location.storage())
                .setRemoteETag(object.etag())
                .setRemoteSize(object.bytes())
                .setRemoteMtime(object.modifiedEpochSeconds());
    }

    /**
     * Updates the entry if its content is unchanged.
     *
     * @param skipsWriteBack whether to exclude this change from write-back
     */
    private Outcome update(String path, Entry before, Entry after, boolean skipsWriteBack) throws IOException {

        UpdateEntryRequest.Builder request = UpdateEntryRequest.newBuilder()
                .setDirectory(EntryName.of(path).directory())
                .setEntry(after)
                .setCondition(sameContent(before));
        if (skipsWriteBack) request.addSignatures(RemoteMounts.SIGNATURE);
        try {
            filer.update(request.build());
            return Outcome.STORED;
        } catch (FilerException failure) {
            if (failure.reason() == Reason.NOT_FOUND) return Outcome.DELETED;
            if (failure.reason() == Reason.PRECONDITION_FAILED) return Outcome.CHANGED;
            throw failure;
        }
    }

    private static WriteCondition sameContent(Entry file) {
        List<String> ids = file.getChunksList().stream()
                .flatMap(chunk -> ChunkIds.of(chunk).stream())
                .map(FileId::toString)
                .toList();
        WriteCondition.Builder same = WriteCondition.newBuilder()
                .addClauses(Clause.newBuilder().setKind(Kind.IF_CHUNKS_EQUAL).addAllFids(ids));
        if (file.getContent().isEmpty()) return same.build();
        // Files with inline content have no chunks to compare, so compare the ETag as well.
        Clause.Builder tag = Clause.newBuilder().setKind(Kind.IF_ETAG_MATCH);
        Optional.ofNullable(file.getExtendedMap().get(GATEWAY_TAG))
                .ifPresent(known -> tag.addEtags(known.toStringUtf8()));
        EntryContent.etag(file).ifPresent(tag::addEtags);
        return same.addClauses(tag).build();
    }
}
