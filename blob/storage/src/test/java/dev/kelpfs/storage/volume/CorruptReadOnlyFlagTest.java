package dev.kelpfs.storage.volume;

import static dev.kelpfs.storage.volume.Volumes.FILES;
import static org.assertj.core.api.Assertions.assertThat;

import dev.kelpfs.disk.memory.MemoryDisk;
import dev.kelpfs.storage.files.VolumeInfo;
import dev.kelpfs.storage.files.VolumeInfoFile;
import dev.kelpfs.storage.files.VolumeRejectedException;
import dev.kelpfs.storage.needle.RecordVersion;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Verifies that a volume marked read-only never becomes writable, whichever byte of its info file is corrupted. */
class CorruptReadOnlyFlagTest {
    private static final int[] FLIPS = {1, 2, 4, 8, 0x10, 0x20, 0x40, 0x80, 0xff};

    private final MemoryDisk disk = Volumes.disk();

    @BeforeEach
    void writeVolume() throws IOException {
        Volume volume = Volumes.create(disk);
        Volumes.put(volume, 1, 1, new byte[] {1, 2, 3});
        volume.unmount(true);
    }

    private ReadOnlyState opened(String info) throws IOException {
        return opened(info.getBytes(StandardCharsets.UTF_8));
    }

    private ReadOnlyState opened(byte[] info) throws IOException {
        Volumes.write(disk, FILES.vif(), info);
        Volume volume = Volumes.open(disk);
        assertThat(Volumes.get(volume, 1)).hasValue(new byte[] {1, 2, 3});
        volume.unmount(false);
        return volume.readOnly();
    }

    @ParameterizedTest
    @CsvSource({"false,true", "true,true", "false,false", "true,false"})
    void staysReadOnlyAfterAnyBitFlip(boolean canDelete, boolean seaweedFormat) throws IOException {
        Volume volume = Volumes.open(disk);
        volume.markReadOnly(canDelete, true);
        volume.unmount(true);
        String plain = new String(Volumes.bytes(disk, FILES.vif()), StandardCharsets.UTF_8);
        // SeaweedFS sometimes writes two spaces after field names, and some releases write everything on one line.
        byte[] marked = (seaweedFormat ? plain.replace("\": ", "\":  ") : plain.replaceAll("\\s+", ""))
                .getBytes(StandardCharsets.UTF_8);
        assertThat(opened(marked).reasons()).hasSize(1);
        int rejected = 0;
        for (int at = 0; at < marked.length; at++) {
            for (int flip : FLIPS) {
                byte[] bad = marked.clone();
                bad[at] ^= (byte) flip;
                String description = "byte " + at + " ^ " + flip + ": " + new String(bad, StandardCharsets.ISO_8859_1);
                try {
                    ReadOnlyState state = opened(bad);
                    assertThat(state.isWritable()).as(description).isFalse();
                    // If deletes were disallowed, they must stay disallowed.
                    if (!canDelete)
                        assertThat(state.deleteRejection()).as(description).isPresent();
                } catch (VolumeRejectedException e) {
                    // The flip changed the offset size.
                    rejected++;
                }
            }
        }
        assertThat(rejected).isLessThan(20);
        for (int length = 1; length < marked.length; length++) {
            assertThat(opened(Arrays.copyOf(marked, length)).isWritable())
                    .as("truncated to %d", length)
                    .isFalse();
        }
    }

    @Test
    void reportsCorruptFieldName() throws IOException {
        ReadOnlyState state = opened(VolumeInfoFile.format(VolumeInfo.fresh(RecordVersion.V3, 0))
                .replace("\"readOnly\": false", "\"readOnlx\": true"));
        assertThat(state.reasons()).containsOnlyKeys(ReadOnlyCause.CORRUPT);
        assertThat(state.writeRejection().orElseThrow())
                .contains("/data/7.vif", "readOnlx", "unknown", "missing fields readOnly");
    }

    /** Covers files from older and newer SeaweedFS releases, with missing, extra or renamed fields. */
    @ParameterizedTest
    @ValueSource(
            strings = {
                "{}",
                "{\"version\": 3}",
                "{\"version\":3,\"bytesOffset\":4}",
                "{\"version\":3,\"replication\":\"000\",\"BytesOffset\":4,\"dat_file_size\":\"0\",\"DestroyTime\":\"0\",\"read_only\":false}",
                "{\"files\":[],\"version\":3,\"replication\":\"\",\"bytes_offset\":4,\"datFileSize\":\"0\",\"expire_at_sec\":0,"
                        + "\"read_only\":null,\"ec_shard_config\":null,\"read_only_can_delete\":false}",
                "{\"files\":[],\"version\":3,\"replication\":\"\",\"bytesOffset\":4,\"datFileSize\":\"0\",\"expireAtSec\":\"0\","
                        + "\"readOnly\":false,\"ecShardConfig\":null,\"readOnlyCanDelete\":false,\"fromTheFuture\":{\"more\":[1,2]}}"
            })
    void acceptsFilesFromOtherReleases(String info) throws IOException {
        assertThat(opened(info).reasons()).isEmpty();
    }

    @Test
    void treatsNonBooleanFlagAsCorruption() throws IOException {
        assertThat(opened("{\"version\": 3, \"readOnly\": \"true\"}").reasons())
                .containsOnlyKeys(ReadOnlyCause.CORRUPT);
        assertThat(opened("{\"version\": 3, \"readOnly\": true}").reasons()).containsOnlyKeys(ReadOnlyCause.MARKED);
    }
}
