package dev.kelpfs.repair.ec;

import com.google.protobuf.ByteString;
import dev.kelpfs.core.CollectionName;
import dev.kelpfs.core.ServerAddress;
import dev.kelpfs.core.ShardRatio;
import dev.kelpfs.core.VolumeId;
import dev.kelpfs.repair.step.StepFailedException;
import dev.kelpfs.repair.step.VolumeServers;
import dev.kelpfs.rpc.ErrorCode;
import dev.kelpfs.storage.files.VolumeInfo;
import dev.kelpfs.storage.files.VolumeInfoFile;
import dev.kelpfs.storage.files.VolumeName;
import dev.kelpfs.wire.volume.CopyFileRequest;
import dev.kelpfs.wire.volume.EcShardInfo;
import dev.kelpfs.wire.volume.ScrubEcVolumeRequest;
import dev.kelpfs.wire.volume.VolumeDeleteRequest;
import dev.kelpfs.wire.volume.VolumeEcShardsCopyRequest;
import dev.kelpfs.wire.volume.VolumeEcShardsDeleteRequest;
import dev.kelpfs.wire.volume.VolumeEcShardsGenerateRequest;
import dev.kelpfs.wire.volume.VolumeEcShardsInfoRequest;
import dev.kelpfs.wire.volume.VolumeEcShardsMountRequest;
import dev.kelpfs.wire.volume.VolumeEcShardsRebuildRequest;
import dev.kelpfs.wire.volume.VolumeEcShardsToVolumeRequest;
import dev.kelpfs.wire.volume.VolumeEcShardsUnmountRequest;
import dev.kelpfs.wire.volume.VolumeMarkReadonlyRequest;
import dev.kelpfs.wire.volume.VolumeMarkWritableRequest;
import dev.kelpfs.wire.volume.VolumeMountRequest;
import dev.kelpfs.wire.volume.VolumeScrubMode;
import dev.kelpfs.wire.volume.VolumeServerGrpc.VolumeServerBlockingStub;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;

/**
 * Blocking gRPC calls to volume servers for one regular or erasure-coded volume. Shard sets are passed as bit masks.
 *
 * <p>Calls that unmount or delete data first verify that the admin lock is still held. The previous step may have taken
 * hours, during which another administrator may have acquired the lock and deleted the only other copy.
 */
record EcCalls(EcContext context, VolumeId id, CollectionName collection) {
    /** Mask of all possible shard ids, for any ratio. */
    static final int ANY_SHARD = -1;

    private VolumeServers servers() {
        return new VolumeServers(context.channels());
    }

    /** Runs a long-running, cancellable call, such as a bulk copy or an encode. */
    private <A> A callLong(String operation, ServerAddress server, Function<VolumeServerBlockingStub, A> call)
            throws StepFailedException {
        return context.cancellation()
                .runCancellable(() -> servers().invoke(operation, server, VolumeServers.LONG_TIMEOUT, call));
    }

    private static List<Integer> shardIds(int bits) {
        List<Integer> shardIds = new ArrayList<>();
        for (int remaining = bits; remaining != 0; remaining &= remaining - 1)
            shardIds.add(Integer.numberOfTrailingZeros(remaining));
        return shardIds;
    }

    void markReadOnly(ServerAddress server) throws StepFailedException {
        servers()
                .invoke(
                        "mark volume " + id + " read-only",
                        server,
                        VolumeServers.SHORT_TIMEOUT,
                        stub -> stub.volumeMarkReadonly(VolumeMarkReadonlyRequest.newBuilder()
                                .setVolumeId(id.bits())
                                .setPersist(true)
                                .build()));
    }

    /** Makes a volume read-only while still allowing deletions. */
    void markDeletable(ServerAddress server) throws StepFailedException {
        servers()
                .invoke(
                        "mark volume " + id + " read-only",
                        server,
                        VolumeServers.SHORT_TIMEOUT,
                        stub -> stub.volumeMarkReadonly(VolumeMarkReadonlyRequest.newBuilder()
                                .setVolumeId(id.bits())
                                .setPersist(true)
                                .setCanDelete(true)
                                .build()));
    }

    void markWritable(ServerAddress server) throws StepFailedException {
        servers()
                .invoke(
                        "mark volume " + id + " writable",
                        server,
                        VolumeServers.SHORT_TIMEOUT,
                        stub -> stub.volumeMarkWritable(VolumeMarkWritableRequest.newBuilder()
                                .setVolumeId(id.bits())
                                .build()));
    }

    /** Returns a regular replica's volume info, which has its read-only mark and the last encoder run it was part of. */
    VolumeInfo replicaInfo(ServerAddress server) throws StepFailedException {
        CopyFileRequest request = CopyFileRequest.newBuilder()
                .setVolumeId(id.bits())
                .setCollection(collection.text())
                .setExt(".vif")
                .setCompactionRevision(-1)
                .setStopOffset(Long.MAX_VALUE)
                .setIgnoreSourceFileNotFound(true)
                .build();
        ByteString json = servers()
                .invoke("send the info file of volume " + id, server, VolumeServers.SHORT_TIMEOUT, stub -> {
                    List<ByteString> parts = new ArrayList<>();
                    stub.copyFile(request).forEachRemaining(part -> parts.add(part.getFileContent()));
                    return ByteString.copyFrom(parts);
                });
        try {
            return json.isEmpty()
                    ? VolumeInfo.NONE
                    : VolumeInfoFile.parse(json.toByteArray(), Path.of(name() + ".vif"));
        } catch (IOException e) {
            throw new StepFailedException(server + ": " + e.getMessage(), e);
        }
    }

    VolumeName name() {
        return new VolumeName(collection, id);
    }

    /** Generates all shards of a regular volume on its server. */
    void encode(ServerAddress server, ShardRatio ratio) throws StepFailedException {
        if (!ratio.equals(ShardRatio.DEFAULT)) {
            context.cancellation().runCancellable(() -> {
                new EncodingCalls(context.channels()).encode(server, id, collection, ratio);
                return ratio;
            });
            return;
        }
        callLong(
                "encode volume " + id,
                server,
                stub -> stub.volumeEcShardsGenerate(VolumeEcShardsGenerateRequest.newBuilder()
                        .setVolumeId(id.bits())
                        .setCollection(collection.text())
                        .build()));
    }

    /** Copies shards from one server to another, along with the index and the volume's other files. */
    void copy(ServerAddress from, ServerAddress to, int shards) throws StepFailedException {
        callLong(
                "copy shards " + shardIds(shards) + " of volume " + id + " from " + from,
                to,
                stub -> stub.volumeEcShardsCopy(copyRequest(from)
                        .addAllShardIds(shardIds(shards))
                        .setCopyEcxFile(true)
                        .setCopyEcjFile(true)
                        .setCopyVifFile(true)
                        .setCopyEcsumFile(true)
                        .build()));
    }

    /** Copies the deletion journal to another server, which merges it with its local journal. */
    void copyJournal(ServerAddress from, ServerAddress to) throws StepFailedException {
        servers()
                .invoke(
                        "copy the deletion journal of volume " + id + " from " + from,
                        to,
                        VolumeServers.SHORT_TIMEOUT,
                        stub -> stub.volumeEcShardsCopy(
                                copyRequest(from).setCopyEcjFile(true).build()));
    }

    private VolumeEcShardsCopyRequest.Builder copyRequest(ServerAddress from) {
        return VolumeEcShardsCopyRequest.newBuilder()
                .setVolumeId(id.bits())
                .setCollection(collection.text())
                .setSourceDataNode(from.toString())
                .setIoBytePerSecond(context.bytesPerSecond());
    }

    void mountShards(ServerAddress server, int shards) throws StepFailedException {
        servers()
                .invoke(
                        "mount shards " + shardIds(shards) + " of volume " + id,
                        server,
                        VolumeServers.SHORT_TIMEOUT,
                        stub -> stub.volumeEcShardsMount(VolumeEcShardsMountRequest.newBuilder()
                                .setVolumeId(id.bits())
                                .setCollection(collection.text())
                                .addAllShardIds(shardIds(shards))
                                .build()));
    }

    /**
     * Mounts shards whose index file is lost, fetching the index from another server.
     *
     * @return the volume's shards that the server now serves; 0 if the server has none or does not respond
     */
    int mountWithoutIndex(ServerAddress server) {
        return mountAvailable(server, VolumeEcShardsMountRequest.newBuilder().setRecoverMissingIndex(true));
    }

    /**
     * Mounts all shards that a server has.
     *
     * @return the volume's shards that the server now serves
     */
    int mountAll(ServerAddress server) {
        return mountAvailable(server, VolumeEcShardsMountRequest.newBuilder().addAllShardIds(shardIds(ANY_SHARD)));
    }

    private int mountAvailable(ServerAddress server, VolumeEcShardsMountRequest.Builder request) {
        request.setVolumeId(id.bits()).setCollection(collection.text());
        try {
            servers()
                    .invoke(
                            "mount shards of volume " + id,
                            server,
                            VolumeServers.SHORT_TIMEOUT,
                            stub -> stub.volumeEcShardsMount(request.build()));
        } catch (StepFailedException e) {
            // The server reports an error for shards it lacks, but still mounts the rest.
            if (e.isUnreachable()) return 0;
        }
        try {
            return mounted(server);
        } catch (StepFailedException e) {
            return 0;
        }
    }

    /** Returns the shards that a server reports serving, excluding empty ones. */
    int mounted(ServerAddress server) throws StepFailedException {
        int bits = 0;
        VolumeEcShardsInfoRequest request =
                VolumeEcShardsInfoRequest.newBuilder().setVolumeId(id.bits()).build();
        List<EcShardInfo> found = servers()
                .invoke(
                        "list the shards of volume " + id,
                        server,
                        VolumeServers.SHORT_TIMEOUT,
                        stub -> stub.volumeEcShardsInfo(request))
                .getEcShardInfosList();
        for (EcShardInfo shard : found) {
            if (shard.getSize() > 0) bits |= 1 << shard.getShardId();
        }
        return bits;
    }

    void unmountShards(ServerAddress server, int shards) throws StepFailedException {
        context.requireLock();
        servers()
                .invoke(
                        "unmount shards " + shardIds(shards) + " of volume " + id,
                        server,
                        VolumeServers.SHORT_TIMEOUT,
                        stub -> stub.volumeEcShardsUnmount(VolumeEcShardsUnmountRequest.newBuilder()
                                .setVolumeId(id.bits())
                                .addAllShardIds(shardIds(shards))
                                .build()));
    }

    /** Unmounts shards and deletes their files. */
    void deleteShards(ServerAddress server, int shards) throws StepFailedException {
        unmountShards(server, shards);
        servers()
                .invoke(
                        "delete shards " + shardIds(shards) + " of volume " + id,
                        server,
                        VolumeServers.SHORT_TIMEOUT,
                        stub -> stub.volumeEcShardsDelete(VolumeEcShardsDeleteRequest.newBuilder()
                                .setVolumeId(id.bits())
                                .setCollection(collection.text())
                                .addAllShardIds(shardIds(shards))
                                .build()));
    }

    /** Deletes all shards encoded before the given time. */
    void deleteOlderShards(ServerAddress server, long encodeEpochNanos) throws StepFailedException {
        context.requireLock();
        servers()
                .invoke(
                        "delete the stale shards of volume " + id,
                        server,
                        VolumeServers.SHORT_TIMEOUT,
                        stub -> stub.volumeEcShardsDelete(VolumeEcShardsDeleteRequest.newBuilder()
                                .setVolumeId(id.bits())
                                .setCollection(collection.text())
                                .setFullTeardown(true)
                                .setEncodeTsNs(encodeEpochNanos)
                                .build()));
    }

    /** Reconstructs the missing shards on a server from the shards stored there. */
    void rebuild(ServerAddress server) throws StepFailedException {
        callLong(
                "rebuild shards of volume " + id,
                server,
                stub -> stub.volumeEcShardsRebuild(VolumeEcShardsRebuildRequest.newBuilder()
                        .setVolumeId(id.bits())
                        .setCollection(collection.text())
                        .build()));
    }

    /**
     * Creates and mounts a regular volume from shards, which must all be on this server. The volume accepts deletions
     * but no new files.
     *
     * @return false if all files had been deleted, so no volume was created
     */
    boolean decode(ServerAddress server) throws StepFailedException {
        VolumeEcShardsToVolumeRequest request = VolumeEcShardsToVolumeRequest.newBuilder()
                .setVolumeId(id.bits())
                .setCollection(collection.text())
                .build();
        try {
            callLong("decode volume " + id, server, stub -> stub.volumeEcShardsToVolume(request));
        } catch (StepFailedException e) {
            if (ErrorCode.of(e) == ErrorCode.VOLUME_EMPTY) return false;
            throw e;
        }
        servers()
                .invoke(
                        "mount volume " + id,
                        server,
                        VolumeServers.SHORT_TIMEOUT,
                        stub -> stub.volumeMount(VolumeMountRequest.newBuilder()
                                .setVolumeId(id.bits())
                                .build()));
        markDeletable(server);
        return true;
    }

    /** Verifies a server's shards against their checksums and repairs them. Returns those that remain corrupt. */
    int corruptShards(ServerAddress server) throws StepFailedException {
        ScrubEcVolumeRequest request = ScrubEcVolumeRequest.newBuilder()
                .addVolumeIds(id.bits())
                .setMode(VolumeScrubMode.CHECKSUM)
                .build();
        int bits = 0;
        for (EcShardInfo shard : callLong(
                        "verify the shards of volume " + id, server, stub -> stub.scrubEcVolume(request))
                .getBrokenShardInfosList()) bits |= 1 << shard.getShardId();
        return bits;
    }

    void deleteReplica(ServerAddress server) throws StepFailedException {
        context.requireLock();
        servers()
                .invoke(
                        "delete volume " + id,
                        server,
                        VolumeServers.LONG_TIMEOUT,
                        stub -> stub.volumeDelete(VolumeDeleteRequest.newBuilder()
                                .setVolumeId(id.bits())
                                .build()));
    }
}
