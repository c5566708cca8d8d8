package dev.kelpfs.volume;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.protobuf.ByteString;
import dev.kelpfs.storage.index.IndexEntry;
import dev.kelpfs.testkit.Seed;
import dev.kelpfs.testkit.TestDirectories;
import dev.kelpfs.testkit.TestDirectory;
import dev.kelpfs.wire.kelp.RecordChange;
import dev.kelpfs.wire.volume.ReadNeedleBlobRequest;
import dev.kelpfs.wire.volume.ReadNeedleMetaRequest;
import dev.kelpfs.wire.volume.ReadNeedleMetaResponse;
import dev.kelpfs.wire.volume.VolumeMarkReadonlyRequest;
import dev.kelpfs.wire.volume.VolumeMarkWritableRequest;
import dev.kelpfs.wire.volume.VolumeNeedleStatusRequest;
import dev.kelpfs.wire.volume.VolumeNeedleStatusResponse;
import dev.kelpfs.wire.volume.VolumeStatusRequest;
import dev.kelpfs.wire.volume.WriteNeedleBlobRequest;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/** Tests reading raw records by offset from one volume and writing them to another, as replica repair tools do. */
@ExtendWith(TestDirectories.class)
class NeedleCallsIT {
    private static final String FILE = "/3,01637037d6";
    /** Larger than a single read, so that it is transferred in pieces. */
    private static final byte[] CONTENT = new Seed(7).bytes(1_500_000);

    private Path directory;
    private RunningServer server;

    @BeforeEach
    void start(TestDirectory testDirectory) throws Exception {
        directory = testDirectory.path();
        server = RunningServer.start(directory);
        server.allocate(3);
        server.allocate(4);
        assertThat(server.put(FILE + "?ts=1700000000&ttl=7d", CONTENT, "Content-Type", "image/x-own")
                        .statusCode())
                .isEqualTo(201);
    }

    @AfterEach
    void stop() throws IOException {
        server.close();
    }

    private VolumeNeedleStatusResponse status(int volume, long key) {
        return server.admin()
                .volumeNeedleStatus(VolumeNeedleStatusRequest.newBuilder()
                        .setVolumeId(volume)
                        .setNeedleId(key)
                        .build());
    }

    private ByteString read(int volume, long offset, int size) {
        return server.admin()
                .readNeedleBlob(ReadNeedleBlobRequest.newBuilder()
                        .setVolumeId(volume)
                        .setOffset(offset)
                        .setSize(size)
                        .build())
                .getNeedleBlob();
    }

    private void write(int volume, long key, int size, ByteString blob) {
        server.admin()
                .writeNeedleBlob(WriteNeedleBlobRequest.newBuilder()
                        .setVolumeId(volume)
                        .setNeedleId(key)
                        .setSize(size)
                        .setNeedleBlob(blob)
                        .build());
    }

    private ReadNeedleMetaResponse meta(long key, long offset, int size) {
        return server.admin()
                .readNeedleMeta(ReadNeedleMetaRequest.newBuilder()
                        .setVolumeId(3)
                        .setNeedleId(key)
                        .setOffset(offset)
                        .setSize(size)
                        .build());
    }

    private long bytes(int volume) {
        return server.admin()
                .volumeStatus(
                        VolumeStatusRequest.newBuilder().setVolumeId(volume).build())
                .getVolumeSize();
    }

    @Test
    void needleStatusIsReturned() {
        VolumeNeedleStatusResponse status = status(3, 1);
        assertThat(status.getNeedleId()).isEqualTo(1);
        assertThat(status.getCookie()).isEqualTo(0x637037d6);
        assertThat(status.getSize()).isGreaterThan(CONTENT.length);
        assertThat(status.getLastModified()).isEqualTo(1_700_000_000);
        assertThat(status.getTtl()).isEqualTo("1w");
        assertThat(status.getCrc()).isNotZero();
        assertThatThrownBy(() -> status(9, 1)).hasMessageContaining("volume not found");
        assertThatThrownBy(() -> status(3, 2)).hasMessageContaining("not found");
    }

    @Test
    void recordsCanBeCopiedBetweenVolumes() throws Exception {
        VolumeNeedleStatusResponse status = status(3, 1);
        ByteString blob = read(3, 8, status.getSize());
        write(4, 1, status.getSize(), blob);
        assertThat(server.get("/4,01637037d6").body()).isEqualTo(CONTENT);
        assertThat(server.get("/4,01637037d6").headers().firstValue("Content-Type"))
                .hasValue("image/x-own");
        assertThat(status(4, 1)).isEqualTo(status);
        long once = bytes(4);
        write(4, 1, status.getSize(), blob);
        assertThat(bytes(4)).as("identical record is not rewritten").isEqualTo(once);
        write(4, 0x2a, status.getSize(), blob);
        assertThat(server.get("/4,2a637037d6").body())
                .as("under a different key")
                .isEqualTo(CONTENT);
    }

    /**
     * Conditionally replaces file 1 of volume 4 if its index entry matches. An empty record deletes the file.
     *
     * @return whether the file was changed
     */
    private boolean change(long expectedEntry, ByteString record, int size) {
        return server.volumes()
                .changeRecord(RecordChange.newBuilder()
                        .setVolumeId(4)
                        .setKey(1)
                        .setExpectedEntry(expectedEntry)
                        .setRecord(record)
                        .setBodyBytes(size)
                        .build())
                .getChanged();
    }

    @Test
    void repairPreservesConcurrentWrites() throws Exception {
        String file = "/4,01637037d6";
        int size = status(3, 1).getSize();
        ByteString old = read(3, 8, size);
        byte[] newer = new Seed(8).bytes(CONTENT.length);
        long at = bytes(4);
        server.put(file + "?ts=1700000000&ttl=7d", newer, "Content-Type", "image/x-own");
        assertThat(status(4, 1).getSize()).as("the lengths are equal").isEqualTo(size);
        assertThat(change(IndexEntry.ABSENT, old, size)).isFalse();
        assertThat(change(IndexEntry.of(at + 8, size), old, size)).isFalse();
        assertThat(change(IndexEntry.of(at + 8, size), ByteString.EMPTY, 0)).isFalse();
        assertThat(server.get(file).body()).isEqualTo(newer);

        assertThat(change(IndexEntry.of(at, size), old, size)).isTrue();
        assertThat(server.get(file).body()).isEqualTo(CONTENT);
        long last = bytes(4);
        assertThat(change(IndexEntry.of(at, size), ByteString.EMPTY, 0))
                .as("stale entry from the first write")
                .isFalse();
        assertThat(change(IndexEntry.of(last - (last - at) / 2, size), ByteString.EMPTY, 0))
                .isTrue();
        assertThat(server.get(file).statusCode()).isEqualTo(404);
        assertThat(change(IndexEntry.ABSENT, old, size))
                .as("deleted in the meantime")
                .isFalse();
        assertThat(server.get(file).statusCode()).isEqualTo(404);
        assertThatThrownBy(() -> change(IndexEntry.ABSENT, old, size - 1))
                .hasMessageContaining("not a valid record of");
    }

    @Test
    void metadataIsReturned() throws Exception {
        VolumeNeedleStatusResponse status = status(3, 1);
        ReadNeedleMetaResponse meta = meta(1, 8, status.getSize());
        assertThat(meta.getCookie()).isEqualTo(0x637037d6);
        assertThat(meta.getCrc()).isEqualTo(status.getCrc());
        assertThat(meta.getTtl()).isEqualTo("1w");
        assertThat(meta.getLastModified()).isEqualTo(1_700_000_000);
        long deletionAt = bytes(3);
        server.delete(FILE);
        ReadNeedleMetaResponse deletion = meta(1, deletionAt, -1);
        assertThat(deletion.getCookie()).isEqualTo(0x637037d6);
        assertThat(deletion.getAppendAtNs()).isGreaterThan(meta.getAppendAtNs());
        assertThatThrownBy(() -> meta(2, 8, status.getSize())).hasMessageContaining("read needle blob");
    }

    @Test
    void invalidRecordsAreNeitherSentNorStored() {
        int size = status(3, 1).getSize();
        ByteString blob = read(3, 8, size);
        assertThatThrownBy(() -> read(9, 8, size)).hasMessageContaining("not found volume id 9");
        assertThatThrownBy(() -> read(3, 16, size)).hasMessageContaining("read needle blob");
        assertThatThrownBy(() -> read(3, 8, Integer.MAX_VALUE)).hasMessageContaining("read needle blob");
        assertThatThrownBy(() -> write(9, 1, size, blob)).hasMessageContaining("not found volume id 9");
        assertThatThrownBy(() -> write(4, 1, size - 1, blob)).hasMessageContaining("write needle blob");
        assertThatThrownBy(() -> write(4, 1, size, ByteString.EMPTY)).hasMessageContaining("too short");
        assertThatThrownBy(() -> write(4, 0, size, blob)).hasMessageContaining("needle id must not be 0");
        byte[] corrupt = blob.toByteArray();
        corrupt[1000] ^= 1;
        assertThatThrownBy(() -> write(4, 1, size, ByteString.copyFrom(corrupt)))
                .hasMessageContaining("checksum");
        assertThat(bytes(4)).isEqualTo(8);
        server.admin()
                .volumeMarkReadonly(
                        VolumeMarkReadonlyRequest.newBuilder().setVolumeId(4).build());
        assertThatThrownBy(() -> write(4, 1, size, blob)).hasMessageContaining("read-only");
    }

    /**
     * Follows the operator's procedure after a scrub finding: overwrite the corrupt record with a good one from another
     * replica.
     */
    @Test
    void replacesCorruptRecord() throws Exception {
        int size = status(3, 1).getSize();
        ByteString good = read(3, 8, size);
        try (FileChannel file = FileChannel.open(directory.resolve("3.dat"), StandardOpenOption.WRITE)) {
            file.write(ByteBuffer.wrap(new byte[] {1, 2, 3, 4}), 700_000);
        }
        assertThatThrownBy(() -> read(3, 8, size)).hasMessageContaining("checksum");
        assertThatThrownBy(() -> status(3, 1)).hasMessageContaining("checksum");
        server.admin()
                .volumeMarkReadonly(VolumeMarkReadonlyRequest.newBuilder()
                        .setVolumeId(3)
                        .setPersist(true)
                        .build());
        server.admin()
                .volumeMarkWritable(
                        VolumeMarkWritableRequest.newBuilder().setVolumeId(3).build());
        write(3, 1, size, good);
        assertThat(server.get(FILE).body()).isEqualTo(CONTENT);
    }
}
