package dev.kelpfs.volume.copy;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.common.collect.Lists;
import dev.kelpfs.core.DiskType;
import dev.kelpfs.core.Ticker;
import dev.kelpfs.core.VolumeDigest;
import dev.kelpfs.core.VolumeId;
import dev.kelpfs.disk.real.RealDisk;
import dev.kelpfs.rpc.RpcChannels;
import dev.kelpfs.rpc.RpcRuntime;
import dev.kelpfs.storage.DataDirectoryOptions;
import dev.kelpfs.storage.MinFreeSpace;
import dev.kelpfs.storage.Store;
import dev.kelpfs.storage.StoreEnvironment;
import dev.kelpfs.storage.StoreOptions;
import dev.kelpfs.storage.needle.NeedleFlags;
import dev.kelpfs.storage.needle.NeedleRecord;
import dev.kelpfs.testkit.Seed;
import dev.kelpfs.testkit.TestDirectories;
import dev.kelpfs.testkit.TestDirectory;
import dev.kelpfs.volume.RunningServer;
import dev.kelpfs.wire.kelp.VolumeDigestMessage;
import dev.kelpfs.wire.volume.CopyFileRequest;
import dev.kelpfs.wire.volume.CopyFileResponse;
import dev.kelpfs.wire.volume.ReadAllNeedlesRequest;
import dev.kelpfs.wire.volume.ReadVolumeFileStatusRequest;
import dev.kelpfs.wire.volume.ReadVolumeFileStatusResponse;
import dev.kelpfs.wire.volume.ReceiveFileInfo;
import dev.kelpfs.wire.volume.VolumeCopyRequest;
import dev.kelpfs.wire.volume.VolumeCopyResponse;
import dev.kelpfs.wire.volume.VolumeDeleteRequest;
import dev.kelpfs.wire.volume.VolumeEcShardsToVolumeRequest;
import dev.kelpfs.wire.volume.VolumeIncrementalCopyRequest;
import dev.kelpfs.wire.volume.VolumeMarkReadonlyRequest;
import dev.kelpfs.wire.volume.VolumeStatusRequest;
import dev.kelpfs.wire.volume.VolumeSyncStatusRequest;
import dev.kelpfs.wire.volume.VolumeSyncStatusResponse;
import dev.kelpfs.wire.volume.VolumeTailReceiverRequest;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.InstantSource;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.SplittableRandom;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/** Tests copying a volume between two servers over real sockets. */
@ExtendWith(TestDirectories.class)
class VolumeCopyIT {
    private static final int ANY_REVISION = -1;
    private static final String KEPT = "/3,01637037d6";
    private static final String DELETED = "/3,02637037d6";
    /** Marks a request as a replica write, so that the server applies it locally without replicating it. */
    private static final String REPLICATE = "?type=replicate";

    private static final byte[] SMALL = "hello".getBytes(StandardCharsets.US_ASCII);
    private static final byte[] LARGE = new Seed(5).bytes(3 << 20);

    private RunningServer source;
    private RunningServer target;
    private Path sourceData;
    private Path targetData;

    @BeforeEach
    void start(TestDirectory directory) throws Exception {
        targetData = Files.createDirectories(directory.resolve("target"));
        sourceData = Files.createDirectories(directory.resolve("source"));
        source = RunningServer.start(sourceData);
        target = RunningServer.start(targetData);
        source.allocate(3, "001", "");
        put(source, KEPT, LARGE);
        put(source, DELETED, SMALL);
        source.delete(DELETED + REPLICATE);
    }

    @AfterEach
    void stop() throws IOException {
        source.close();
        target.close();
    }

    @Test
    void copyMatchesSource() throws Exception {
        ReadVolumeFileStatusResponse original = status(source);
        VolumeCopyResponse end = copy(3);

        ReadVolumeFileStatusResponse copied = status(target);
        assertThat(copied).isEqualTo(original);
        assertThat(Arrays.equals(target.get(KEPT).body(), LARGE)).isTrue();
        for (String file : List.of("3.dat", "3.idx", "3.vif")) {
            assertThat(Files.mismatch(sourceData.resolve(file), targetData.resolve(file)))
                    .as(file)
                    .isEqualTo(-1);
        }
        assertThat(target.get(DELETED).statusCode()).isEqualTo(404);
        assertThat(end.getLastAppendAtNs()).isPositive();
        assertThat(sync(target)).isEqualTo(sync(source));
        assertThat(names())
                .containsExactlyInAnyOrder(
                        "3.dat",
                        "3.idx",
                        "3.vif",
                        "vol_dir.uuid",
                        ".kelp-volume.lock",
                        ".kelp-synced",
                        ".kelp-incoming");
    }

    @Test
    void copyReplacesOlderReplica() throws Exception {
        copy(3);
        put(source, "/3,03637037d6", SMALL);
        copy(3);
        assertThat(target.get("/3,03637037d6").body()).isEqualTo(SMALL);
        assertThat(Arrays.equals(target.get(KEPT).body(), LARGE)).isTrue();
    }

    @Test
    void failedCopyKeepsOldReplica() throws Exception {
        copy(3);
        source.admin()
                .volumeDelete(VolumeDeleteRequest.newBuilder().setVolumeId(3).build());
        assertThatThrownBy(() -> copy(3)).hasMessageContaining("not found volume id 3");
        assertThatThrownBy(() -> copy(4)).hasMessageContaining("not found volume id 4");
        assertThat(Arrays.equals(target.get(KEPT).body(), LARGE)).isTrue();
        put(target, "/3,04637037d6", SMALL);
    }

    /** Otherwise it would look like a normal replica but lack the files written since the copy started. */
    @Test
    void copyCancelledAtLastStepIsNotServed(TestDirectory directory) throws Exception {
        StoreEnvironment environment = new StoreEnvironment(
                RealDisk.create(), InstantSource.system(), Ticker.system(), new SplittableRandom(1));
        Path data = Files.createDirectory(directory.resolve("store"));
        Store store = Store.openUnlogged(
                StoreOptions.of(
                        List.of(new DataDirectoryOptions(data, DiskType.HDD, 1, new MinFreeSpace(0, 0), List.of()))),
                environment);
        try (ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor();
                RpcRuntime runtime = RpcRuntime.start(1, threads);
                RpcChannels channels = new RpcChannels(runtime)) {
            VolumeId id = new VolumeId(3);
            VolumeCopier copier =
                    new VolumeCopier(store, channels, environment.disk(), Optional.empty(), environment.ticker());
            assertThatThrownBy(() -> copier.copy(
                            new VolumeCopier.CopyParameters(id, source.address(), Optional.empty(), 0),
                            _ -> {},
                            () -> store.volume(id).isPresent(),
                            _ -> {}))
                    .hasMessageContaining("was cancelled");
            assertThat(store.volume(id)).isEmpty();
            assertThat(data.resolve("3.dat")).doesNotExist();
        } finally {
            store.close();
        }
    }

    @Test
    void copiesGoToTheRequestedDiskType() {
        VolumeCopyRequest fast = request(3).toBuilder().setDiskType("ssd").build();
        assertThatThrownBy(() -> Lists.newArrayList(target.admin().volumeCopy(fast)))
                .hasMessageContaining("no space left for disk type ssd")
                .hasMessageContaining("has disk type hdd");
    }

    @Test
    void copyFileStreamsRawFiles() throws Exception {
        CopyFileRequest whole = CopyFileRequest.newBuilder()
                .setVolumeId(3)
                .setExt(".dat")
                .setCompactionRevision(ANY_REVISION)
                .setStopOffset(Long.MAX_VALUE)
                .build();
        List<CopyFileResponse> pieces = Lists.newArrayList(source.admin().copyFile(whole));
        assertThat(pieces.getFirst().getModifiedTsNs()).isPositive();
        assertThat(pieces).hasSizeGreaterThan(2);
        assertThat(pieces.subList(1, pieces.size())).allMatch(piece -> piece.getModifiedTsNs() == 0);
        assertThat(pieces.stream()
                        .mapToInt(piece -> piece.getFileContent().size())
                        .sum())
                .isEqualTo((int) status(source).getDatFileSize());

        List<CopyFileResponse> none = Lists.newArrayList(
                source.admin().copyFile(whole.toBuilder().setStopOffset(0).build()));
        assertThat(none)
                .hasSize(1)
                .allMatch(piece ->
                        piece.getModifiedTsNs() > 0 && piece.getFileContent().isEmpty());

        assertThatThrownBy(() -> Lists.newArrayList(source.admin()
                        .copyFile(whole.toBuilder().setCompactionRevision(7).build())))
                .hasMessageContaining("is compacted");
        CopyFileRequest missing = whole.toBuilder().setExt(".nothing").build();
        assertThatThrownBy(() -> Lists.newArrayList(source.admin().copyFile(missing)))
                .hasMessageContaining("3.nothing");
        assertThat(source.admin()
                        .copyFile(missing.toBuilder()
                                .setIgnoreSourceFileNotFound(true)
                                .build())
                        .hasNext())
                .isFalse();
        assertThat(source.admin()
                        .copyFile(missing.toBuilder().setStopOffset(0).build())
                        .hasNext())
                .isFalse();
        assertThatThrownBy(() -> Lists.newArrayList(source.admin()
                        .copyFile(missing.toBuilder().setIsEcVolume(true).build())))
                .hasMessageContaining("not found ec volume id 3");
        for (String bad : List.of("", "dat", ".da/t", "./../x")) {
            assertThatThrownBy(() -> Lists.newArrayList(source.admin()
                            .copyFile(whole.toBuilder().setExt(bad).build())))
                    .hasMessageContaining("extension");
        }
    }

    @Test
    void replicaTailsSource() throws Exception {
        put(source, "/3,05637037d6", SMALL);
        long copied = copy(3).getLastAppendAtNs();
        put(source, "/3,06637037d6", LARGE);
        put(source, "/3,07637037d6", new byte[0]);
        source.delete(KEPT + REPLICATE);
        tail(copied);

        assertThat(Arrays.equals(target.get("/3,06637037d6").body(), LARGE)).isTrue();
        assertThat(target.get("/3,07637037d6").statusCode()).as("an empty file").isEqualTo(200);
        assertThat(target.get(KEPT).statusCode()).as("a deleted file").isEqualTo(404);
        assertThat(digest(target)).isEqualTo(digest(source));
        long bytes = sync(target).getTailOffset();
        tail(copied);
        assertThat(sync(target).getTailOffset())
                .as("replaying the same changes is a no-op")
                .isEqualTo(bytes);

        put(target, "/3,08637037d6", SMALL);
        assertThat(digest(target)).isNotEqualTo(digest(source));
        VolumeTailReceiverRequest unknown = VolumeTailReceiverRequest.newBuilder()
                .setVolumeId(9)
                .setSourceVolumeServer(source.address().withBothPorts())
                .build();
        assertThatThrownBy(() -> target.admin().volumeTailReceiver(unknown))
                .hasMessageContaining("receiver not found volume 9");
    }

    @Test
    void incrementalCopyStreamsChangesSinceTimestamp() {
        VolumeIncrementalCopyRequest all =
                VolumeIncrementalCopyRequest.newBuilder().setVolumeId(3).build();
        int bytes = Lists.newArrayList(source.admin().volumeIncrementalCopy(all)).stream()
                .mapToInt(piece -> piece.getFileContent().size())
                .sum();
        assertThat(bytes).isEqualTo((int) sync(source).getTailOffset() - 8);
        assertThat(source.admin()
                        .volumeIncrementalCopy(
                                all.toBuilder().setSinceNs(Long.MAX_VALUE).build())
                        .hasNext())
                .isFalse();
    }

    @Test
    void receivedFilesAppearWhenComplete() throws Exception {
        ReceiveFileInfo info =
                ReceiveFileInfo.newBuilder().setVolumeId(3).setExt(".sent").build();
        assertThat(source.sendFile(info, LARGE).getBytesWritten()).isEqualTo(LARGE.length);
        assertThat(Files.readAllBytes(sourceData.resolve("3.sent"))).isEqualTo(LARGE);
        ReceiveFileInfo shard = ReceiveFileInfo.newBuilder()
                .setVolumeId(8)
                .setExt(".ec05")
                .setIsEcVolume(true)
                .build();
        assertThat(source.sendFile(shard, SMALL).getError()).isEmpty();
        assertThat(sourceData.resolve("8.ec05")).hasBinaryContent(SMALL);

        assertThat(source.sendFile(info.toBuilder().setExt(".dat").build(), SMALL)
                        .getError())
                .contains("mounted");
        assertThat(source.sendFile(info.toBuilder().setExt("/../x").build(), SMALL)
                        .getError())
                .contains("extension");
        assertThat(source.sendFile(info.toBuilder().setVolumeId(9).build(), SMALL)
                        .getError())
                .contains("not found volume id 9");
        assertThat(source.sendFile(shard.toBuilder().setDiskId(99).build(), SMALL)
                        .getError())
                .contains("invalid disk_id");
        assertThat(source.get(KEPT).statusCode()).as("the volume is unchanged").isEqualTo(200);
    }

    /** Mimics a client that has decoded a volume from its shards on the client side. */
    @Test
    void servesStagedVolumeOnceComplete() throws Exception {
        VolumeEcShardsToVolumeRequest complete = VolumeEcShardsToVolumeRequest.newBuilder()
                .setVolumeId(3)
                .setFromStaged(true)
                .setDiskType("hdd")
                .build();
        assertThatThrownBy(() -> target.admin().volumeEcShardsToVolume(complete))
                .hasMessageContaining("no files of volume 3 have been uploaded");
        for (String suffix : List.of(".vif", ".idx", ".dat")) {
            byte[] content = Files.readAllBytes(sourceData.resolve("3" + suffix));
            ReceiveFileInfo info = ReceiveFileInfo.newBuilder()
                    .setVolumeId(3)
                    .setExt(suffix)
                    .setDiskType("hdd")
                    .setFileSize(content.length)
                    .build();
            assertThat(target.get(KEPT).statusCode()).isNotEqualTo(200);
            assertThat(target.sendFile(info, content).getError()).isEmpty();
        }
        target.admin().volumeEcShardsToVolume(complete);
        assertThat(Arrays.equals(target.get(KEPT).body(), LARGE)).isTrue();
        assertThat(target.get(DELETED).statusCode()).isEqualTo(404);
        assertThat(digest(target)).isEqualTo(digest(source));
    }

    /** Replays the calls of SeaweedFS's volume.move and checks the responses that it expects. */
    @Test
    void supportsSeaweedShellVolumeMove() throws Exception {
        VolumeStatusRequest statusRequest =
                VolumeStatusRequest.newBuilder().setVolumeId(3).build();
        assertThat(source.admin().volumeStatus(statusRequest).getIsReadOnly()).isFalse();
        source.admin()
                .volumeMarkReadonly(
                        VolumeMarkReadonlyRequest.newBuilder().setVolumeId(3).build());
        assertThatThrownBy(() -> status(target)).hasMessageContaining("not found volume id 3");
        tail(copy(3).getLastAppendAtNs());
        ReadVolumeFileStatusResponse sourceStatus = status(source);
        ReadVolumeFileStatusResponse targetStatus = status(target);
        assertThat(targetStatus.getDatFileSize()).isGreaterThanOrEqualTo(sourceStatus.getDatFileSize());
        assertThat(targetStatus.getIdxFileSize()).isGreaterThanOrEqualTo(sourceStatus.getIdxFileSize());
        assertThat(targetStatus.getFileCount()).isGreaterThanOrEqualTo(sourceStatus.getFileCount());
        source.admin()
                .volumeDelete(VolumeDeleteRequest.newBuilder()
                        .setVolumeId(3)
                        .setKeepRemoteData(true)
                        .build());

        assertThat(target.admin().volumeStatus(statusRequest).getIsReadOnly())
                .as("the read-only flag is not copied")
                .isFalse();
        put(target, "/3,09637037d6", SMALL);
        assertThat(Arrays.equals(target.get(KEPT).body(), LARGE)).isTrue();
    }

    @Test
    void recordWithCorruptKeyIsNotSentAsAnotherFile() throws Exception {
        long copied = copy(3).getLastAppendAtNs();
        long offset = sync(source).getTailOffset();
        put(source, "/3,03637037d6", SMALL);
        try (FileChannel dat = FileChannel.open(sourceData.resolve("3.dat"), StandardOpenOption.WRITE)) {
            dat.write(ByteBuffer.wrap(new byte[] {1}), offset + 11);
        }
        assertThatThrownBy(() -> tail(copied)).hasMessageContaining("found key 1, expected 3");
        assertThat(Arrays.equals(target.get(KEPT).body(), LARGE)).isTrue();
        assertThatThrownBy(() -> source.admin()
                        .readAllNeedles(ReadAllNeedlesRequest.newBuilder()
                                .addVolumeIds(3)
                                .build())
                        .forEachRemaining(_ -> {}))
                .hasMessageContaining("found key 1, expected 3");
    }

    @Test
    void fileWithCorruptMetadataCanBeDeleted() throws Exception {
        try (FileChannel dat = FileChannel.open(sourceData.resolve("3.dat"), StandardOpenOption.WRITE)) {
            dat.write(
                    ByteBuffer.wrap(new byte[] {(byte) NeedleFlags.MANIFEST}), 8 + NeedleRecord.DATA_AT + LARGE.length);
        }
        assertThat(source.get(KEPT).statusCode()).isEqualTo(500);
        assertThat(source.delete("/3,01aaaaaaaa" + REPLICATE).statusCode())
                .as("wrong cookie")
                .isEqualTo(400);
        assertThat(source.delete(KEPT + REPLICATE).statusCode()).isEqualTo(202);
    }

    private void tail(long since) {
        target.admin()
                .volumeTailReceiver(VolumeTailReceiverRequest.newBuilder()
                        .setVolumeId(3)
                        .setSinceNs(since)
                        .setSourceVolumeServer(source.address().withBothPorts())
                        .setIdleTimeoutSeconds(1)
                        .build());
    }

    private static VolumeDigest digest(RunningServer server) {
        VolumeDigestMessage found = server.digests(3);
        return new VolumeDigest(found.getFiles(), found.getHash(), OptionalLong.empty());
    }

    private static void put(RunningServer server, String path, byte[] body) throws Exception {
        assertThat(server.put(path + REPLICATE, body).statusCode()).isEqualTo(201);
    }

    private VolumeCopyResponse copy(int volume) {
        return Lists.newArrayList(target.admin().volumeCopy(request(volume))).getLast();
    }

    private VolumeCopyRequest request(int volume) {
        return VolumeCopyRequest.newBuilder()
                .setVolumeId(volume)
                .setSourceDataNode(source.address().withBothPorts())
                .build();
    }

    private static ReadVolumeFileStatusResponse status(RunningServer server) {
        return server.admin()
                .readVolumeFileStatus(
                        ReadVolumeFileStatusRequest.newBuilder().setVolumeId(3).build());
    }

    private static VolumeSyncStatusResponse sync(RunningServer server) {
        return server.admin()
                .volumeSyncStatus(
                        VolumeSyncStatusRequest.newBuilder().setVolumeId(3).build());
    }

    private List<String> names() throws IOException {
        try (Stream<Path> files = Files.list(targetData)) {
            return files.map(file -> file.getFileName().toString()).toList();
        }
    }
}
