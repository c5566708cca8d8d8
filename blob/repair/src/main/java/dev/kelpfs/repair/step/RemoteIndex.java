package dev.kelpfs.repair.step;

import com.google.protobuf.ByteString;
import dev.kelpfs.core.ServerAddress;
import dev.kelpfs.core.VolumeDigest;
import dev.kelpfs.core.VolumeId;
import dev.kelpfs.storage.files.Tombstones;
import dev.kelpfs.storage.files.VolumeName;
import dev.kelpfs.storage.index.IndexEntry;
import dev.kelpfs.storage.index.IndexRow;
import dev.kelpfs.storage.index.NeedleIndex;
import dev.kelpfs.wire.volume.CopyFileRequest;
import dev.kelpfs.wire.volume.CopyFileResponse;
import dev.kelpfs.wire.volume.ReadVolumeFileStatusRequest;
import dev.kelpfs.wire.volume.ReadVolumeFileStatusResponse;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.random.RandomGenerator;

/**
 * A snapshot of one replica's index, fetched from its server into off-heap memory (about 19 bytes per file). Not
 * thread-safe.
 */
final class RemoteIndex implements AutoCloseable {
    /** Wildcard that matches any compaction revision. */
    private static final int ANY_REVISION = -1;

    private final ServerAddress server;
    private final ReadVolumeFileStatusResponse status;
    private final NeedleIndex index;

    private RemoteIndex(ServerAddress server, ReadVolumeFileStatusResponse status, NeedleIndex index) {
        this.server = server;
        this.status = status;
        this.index = index;
    }

    static RemoteIndex fetch(VolumeServers servers, VolumeId volume, ServerAddress server, RandomGenerator random)
            throws StepFailedException {
        ReadVolumeFileStatusRequest statusRequest = ReadVolumeFileStatusRequest.newBuilder()
                .setVolumeId(volume.bits())
                .build();
        ReadVolumeFileStatusResponse status = servers.invoke(
                "report the file status of volume " + volume,
                server,
                VolumeServers.SHORT_TIMEOUT,
                stub -> stub.readVolumeFileStatus(statusRequest));
        CopyFileRequest request = CopyFileRequest.newBuilder()
                .setVolumeId(volume.bits())
                .setExt(".idx")
                .setCollection(status.getCollection())
                .setCompactionRevision(status.getCompactionRevision())
                .setStopOffset(status.getIdxFileSize())
                .build();
        NeedleIndex index = new NeedleIndex(random.nextLong());
        boolean complete = false;
        try {
            long bytes = servers.invoke(
                    "send the index of volume " + volume,
                    server,
                    VolumeServers.LONG_TIMEOUT,
                    stub -> read(stub.copyFile(request), index));
            if (bytes != status.getIdxFileSize()) {
                throw new StepFailedException(server + " sent only " + bytes + " of " + status.getIdxFileSize()
                        + " index bytes for volume " + volume);
            }
            complete = true;
            return new RemoteIndex(server, status, index);
        } finally {
            if (!complete) index.close();
        }
    }

    /**
     * Fetches the index of an erasure-coded volume, with deletions since the encoding applied. The caller must close
     * the index.
     */
    static NeedleIndex ofShards(VolumeServers servers, VolumeName volume, ServerAddress holder, RandomGenerator random)
            throws StepFailedException {
        NeedleIndex index = new NeedleIndex(random.nextLong());
        boolean complete = false;
        try {
            servers.invoke(
                    "send the shard index of volume " + volume.id(),
                    holder,
                    VolumeServers.LONG_TIMEOUT,
                    stub -> read(stub.copyFile(shardFile(volume, ".ecx")), index));
            for (long key : deletedInShards(servers, volume, holder)) {
                long entry = index.find(key);
                if (IndexEntry.isLive(entry)) index.apply(key, IndexEntry.deleted(entry));
            }
            complete = true;
            return index;
        } finally {
            if (!complete) index.close();
        }
    }

    /** Returns the keys in one server's deletion journal for an erasure-coded volume. */
    static List<Long> deletedInShards(VolumeServers servers, VolumeName volume, ServerAddress holder)
            throws StepFailedException {
        List<Long> keys = new ArrayList<>();
        servers.invoke(
                "send the deletion journal of volume " + volume.id(), holder, VolumeServers.LONG_TIMEOUT, stub -> {
                    ByteString rest = ByteString.EMPTY;
                    for (Iterator<CopyFileResponse> chunks = stub.copyFile(shardFile(volume, ".ecj"));
                            chunks.hasNext(); ) {
                        ByteString buffered = rest.concat(chunks.next().getFileContent());
                        ByteBuffer rows = buffered.asReadOnlyByteBuffer();
                        while (rows.remaining() >= Long.BYTES) keys.add(rows.getLong());
                        rest = buffered.substring(buffered.size() - rows.remaining());
                    }
                    return keys;
                });
        return keys;
    }

    private static CopyFileRequest shardFile(VolumeName volume, String suffix) {
        return CopyFileRequest.newBuilder()
                .setVolumeId(volume.id().bits())
                .setExt(suffix)
                .setCollection(volume.collection().text())
                .setIsEcVolume(true)
                .setIgnoreSourceFileNotFound(suffix.equals(".ecj"))
                .setCompactionRevision(ANY_REVISION)
                .setStopOffset(Long.MAX_VALUE)
                .build();
    }

    private static long read(Iterator<CopyFileResponse> chunks, NeedleIndex index) {
        long bytes = 0;
        ByteString rest = ByteString.EMPTY;
        while (chunks.hasNext()) {
            ByteString chunk = chunks.next().getFileContent();
            bytes += chunk.size();
            ByteString buffered = rest.concat(chunk);
            ByteBuffer rows = buffered.asReadOnlyByteBuffer();
            int completeRowBytes = buffered.size() / IndexRow.BYTES * IndexRow.BYTES;
            for (int at = 0; at < completeRowBytes; at += IndexRow.BYTES)
                index.apply(IndexRow.keyBits(rows, at), IndexRow.entry(rows, at));
            rest = buffered.substring(completeRowBytes);
        }
        return bytes;
    }

    ServerAddress server() {
        return server;
    }

    /** Returns the replica's status from just before its index was read. */
    ReadVolumeFileStatusResponse status() {
        return status;
    }

    NeedleIndex entries() {
        return index;
    }

    /**
     * Returns the keys deleted before the replica's last vacuum, or empty if the server has no tombstone file for that
     * vacuum.
     */
    Optional<Tombstones> tombstones(VolumeServers servers, VolumeId volume) throws StepFailedException {
        int revision = status.getCompactionRevision();
        if (revision == 0) return Optional.of(Tombstones.NONE);
        CopyFileRequest request = CopyFileRequest.newBuilder()
                .setVolumeId(volume.bits())
                .setExt(Tombstones.SUFFIX)
                .setCollection(status.getCollection())
                .setCompactionRevision(revision)
                .setStopOffset(Long.MAX_VALUE)
                .setIgnoreSourceFileNotFound(true)
                .build();
        ByteString content =
                servers.invoke("send the tombstones of volume " + volume, server, VolumeServers.LONG_TIMEOUT, stub -> {
                    ByteString all = ByteString.EMPTY;
                    for (Iterator<CopyFileResponse> chunks = stub.copyFile(request); chunks.hasNext(); ) {
                        all = all.concat(chunks.next().getFileContent());
                    }
                    return all;
                });
        return Tombstones.parse(content.asReadOnlyByteBuffer(), revision);
    }

    VolumeDigest digest() {
        long[] sum = new long[2];
        index.forEach((keyBits, entry) -> {
            if (!IndexEntry.isLive(entry)) return;
            sum[0]++;
            sum[1] ^= VolumeDigest.ofFile(keyBits, IndexEntry.bodyBytes(entry));
        });
        return new VolumeDigest(sum[0], sum[1], OptionalLong.empty());
    }

    @Override
    public void close() {
        index.close();
    }
}
