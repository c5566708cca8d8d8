package dev.kelpfs.volume.ec;

import dev.kelpfs.core.NeedleKey;
import dev.kelpfs.core.ServerAddress;
import dev.kelpfs.core.VolumeId;
import dev.kelpfs.disk.Disk;
import dev.kelpfs.rpc.RpcChannels;
import dev.kelpfs.storage.Store;
import dev.kelpfs.storage.ec.EcVolume;
import dev.kelpfs.storage.files.Tombstones;
import dev.kelpfs.storage.index.IndexEntry;
import dev.kelpfs.storage.volume.FindResult;
import dev.kelpfs.storage.volume.PinnedFiles;
import dev.kelpfs.storage.volume.Volume;
import dev.kelpfs.wire.kelp.DeletionQuery;
import dev.kelpfs.wire.kelp.DeletionStatus;
import dev.kelpfs.wire.kelp.EncodingsGrpc;
import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

/**
 * Both sides of the call that reports whether a server's replica or shards have deleted a file. Thread-safe; methods
 * block.
 *
 * <p>Source: docs/protocol/volume-server.md, Missed deletions.
 */
public record DeletionQueries(Store store, Disk disk, RpcChannels channels) {
    private static final Duration TIMEOUT = Duration.ofSeconds(5);

    /**
     * Returns the responses of this server and of those of the others that respond in time.
     *
     * @throws IOException if the replica is being converted, and there are others but none responds
     */
    List<DeletionStatus> ask(Set<ServerAddress> others, Volume replica, long keyBits) throws IOException {
        DeletionQuery query = DeletionQuery.newBuilder()
                .setVolumeId(replica.id().bits())
                .setCollection(replica.collection().text())
                .setKey(keyBits)
                .build();
        try (ParallelCalls<DeletionStatus> calls = new ParallelCalls<>()) {
            for (ServerAddress server : others) calls.start(() -> ask(server, query));
            DeletionStatus local = answer(query);
            calls.awaitAll(TIMEOUT);
            if (replica.info().readOnlyCanDelete()
                    && !others.isEmpty()
                    && calls.responses().isEmpty())
                throw new IOException("volume " + replica.id()
                        + " may have missed deletions, and its other servers did not respond: " + calls.failures());
            return Stream.concat(Stream.of(local), calls.responses().stream()).toList();
        }
    }

    private DeletionStatus ask(ServerAddress server, DeletionQuery query) {
        try {
            return EncodingsGrpc.newBlockingStub(channels.to(server))
                    .withDeadlineAfter(TIMEOUT.toMillis(), TimeUnit.MILLISECONDS)
                    .findDeletion(query);
        } catch (StatusRuntimeException e) {
            if (e.getStatus().getCode() == Status.Code.UNIMPLEMENTED) return DeletionStatus.getDefaultInstance();
            throw e;
        }
    }

    DeletionStatus answer(DeletionQuery query) throws IOException {
        VolumeId id = new VolumeId(query.getVolumeId());
        DeletionStatus.Builder status = DeletionStatus.newBuilder();
        Optional<EcVolume> shards = store.shards()
                .volume(id)
                .filter(volume -> !volume.isSuperseded()
                        && volume.name().collection().text().equals(query.getCollection()));
        if (shards.isPresent() && query.getKey() != 0) {
            status.setEncodeEpochNanos(shards.get().parameters().encodeEpochNanos())
                    .setDeletedInShards(shards.get().isDeleted(query.getKey()))
                    .setAbsentFromShards(shards.get().find(query.getKey()) == IndexEntry.ABSENT);
        }
        Optional<Volume> replica =
                store.volume(id).filter(volume -> volume.collection().text().equals(query.getCollection()));
        if (replica.isPresent()) {
            status.setReplicaFiles(replica.get().digest().files())
                    .setDeletedInReplica(query.getKey() != 0 && isDeleted(replica.get(), query.getKey()))
                    .setReplicaModifiedEpochSeconds(replica.get().stats().modifiedEpochSeconds());
        }
        return status.build();
    }

    private boolean isDeleted(Volume replica, long keyBits) throws IOException {
        FindResult found = replica.find(new NeedleKey(keyBits));
        if (found instanceof FindResult.Hit hit) hit.close();
        if (!(found instanceof FindResult.Missing)) return found instanceof FindResult.Deleted;
        Optional<PinnedFiles> pinned = replica.pinFiles();
        if (pinned.isEmpty()) return false;
        try (PinnedFiles files = pinned.get()) {
            return Tombstones.read(disk, replica.files(), files.dat(), files.revision())
                    .filter(tombstones -> tombstones.contains(keyBits))
                    .isPresent();
        }
    }
}
