package dev.kelpfs.cli.offline;

import static org.assertj.core.api.Assertions.assertThat;

import dev.kelpfs.cli.FakeWorld;
import dev.kelpfs.cli.command.ExitCode;
import dev.kelpfs.disk.Disk.DiskLock;
import dev.kelpfs.storage.DirectoryLock;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** Tests {@code weed fix} on volumes written by SeaweedFS. */
class FixTest {
    /** Offset inside the data of a record in the middle of volume {@code plain}, past the header and data length. */
    private static final int INSIDE_A_RECORD = 143_552 + 20 + 3;

    private final FakeWorld world = new FakeWorld();

    @ParameterizedTest
    @CsvSource({"plain,plain_12,plain", "legacy,legacy_12,plain", "ttl,ttl_18,ttl", "vacuumed,vacuumed_23,vacuumed"})
    void rebuiltIndexFindsEveryFile(String set, String base, String expectedSet) throws IOException {
        VolumeFixtures.load(world, set, base);
        Map<String, ByteBuffer> before = VolumeFixtures.contents(world.disk, base, expectedSet);
        assertThat(before).isNotEmpty();
        VolumeFixtures.write(world.disk, base + ".idx", new byte[0]);

        assertThat(world.run("fix", "/data/" + base + ".dat")).isEqualTo(ExitCode.OK);

        Map<String, ByteBuffer> after = VolumeFixtures.contents(world.disk, base, expectedSet);
        // Without the old index, an empty record is indistinguishable from a deletion; the tool reports this.
        before.values().removeIf(content -> !content.hasRemaining());
        assertThat(after).isEqualTo(before);
        assertThat(world.out()).startsWith(base + ": rebuilt index with ");
    }

    @Test
    void validIndexIsRebuiltIdentically() throws IOException {
        VolumeFixtures.load(world, "plain", "plain_12");
        byte[] before = VolumeFixtures.bytes(world.disk, "plain_12.idx");
        assertThat(world.run("fix", "-o=json", "/data")).isEqualTo(ExitCode.OK);
        assertThat(VolumeFixtures.bytes(world.disk, "plain_12.idx")).isEqualTo(before);
        JsonNode report = new JsonMapper().readTree(world.out());
        assertThat(report.get("volume").asInt()).isEqualTo(12);
        assertThat(report.get("rows").asInt()).isEqualTo(before.length / 16);
        assertThat(report.get("liveFiles").asInt()).isEqualTo(46);
        assertThat(report.get("guesses").asInt()).isZero();
        assertThat(world.disk.exists(VolumeFixtures.DATA.resolve("plain_12.idx.tmp")))
                .isFalse();
        assertThat(world.err()).isEmpty();
    }

    @Test
    void reportsAmbiguousEmptyRecords() throws IOException {
        VolumeFixtures.load(world, "plain", "plain_12");
        world.disk.delete(VolumeFixtures.DATA.resolve("plain_12.idx"));
        assertThat(world.run("fix", "/data/plain_12.dat")).isEqualTo(ExitCode.OK);
        assertThat(world.out()).contains("45 live files");
        assertThat(world.err()).contains("1 empty records were treated as deletions");
    }

    @Test
    void corruptionKeepsOldIndexUnlessIgnored() throws IOException {
        VolumeFixtures.load(world, "plain", "plain_12");
        VolumeFixtures.corrupt(world.disk, "plain_12.dat", INSIDE_A_RECORD);
        byte[] before = VolumeFixtures.bytes(world.disk, "plain_12.idx");

        assertThat(world.run("fix", "/data")).isEqualTo(ExitCode.FAILED);
        assertThat(VolumeFixtures.bytes(world.disk, "plain_12.idx")).isEqualTo(before);
        assertThat(world.err())
                .contains("plain_12 was not fixed", "-ignoreError", "corrupt: the record for key ", "at offset 143552");

        assertThat(world.run("fix", "-ignoreError", "-o=json", "/data")).isEqualTo(ExitCode.OK);
        JsonNode report = new JsonMapper().readTree(world.out());
        assertThat(report.get("rebuilt").asBoolean()).isTrue();
        assertThat(report.get("damages").asInt()).isEqualTo(1);
    }

    @Test
    void omittingDeletionsDoesNotResurrectFiles() throws IOException {
        VolumeFixtures.load(world, "plain", "plain_12");
        Map<String, ByteBuffer> before = VolumeFixtures.contents(world.disk, "plain_12", "plain");
        assertThat(world.run("fix", "-includeDeleted=false", "/data")).isEqualTo(ExitCode.OK);
        assertThat(VolumeFixtures.bytes(world.disk, "plain_12.idx").length).isLessThan(51 * 16);
        assertThat(VolumeFixtures.contents(world.disk, "plain_12", "plain")).isEqualTo(before);
    }

    @Test
    void continuesAfterUnfixableVolume() throws IOException {
        VolumeFixtures.load(world, "plain", "plain_12");
        VolumeFixtures.load(world, "ttl", "ttl_18");
        VolumeFixtures.write(world.disk, "3.dat", new byte[4]);
        VolumeFixtures.write(world.disk, "5.vif", "{\"files\":[{}]}".getBytes(StandardCharsets.US_ASCII));
        VolumeFixtures.write(world.disk, "5.dat", VolumeFixtures.bytes(world.disk, "plain_12.dat"));
        assertThat(world.run("fix", "/data")).isEqualTo(ExitCode.FAILED);
        assertThat(world.out())
                .contains("plain_12: rebuilt index", "ttl_18: rebuilt index", "2 volumes fixed, 2 not fixed");
        assertThat(world.err())
                .contains(
                        "3 was not fixed: /data/3.dat is too short for a superblock (4 bytes)",
                        "5 was not fixed: /data/5.vif");
        assertThat(world.disk.exists(VolumeFixtures.DATA.resolve("5.idx"))).isFalse();
    }

    @Test
    void filtersByCollectionAndVolumeId() throws IOException {
        VolumeFixtures.load(world, "plain", "plain_12");
        VolumeFixtures.load(world, "ttl", "ttl_18");
        assertThat(world.run("fix", "-collection=ttl", "/data")).isEqualTo(ExitCode.OK);
        assertThat(world.run("fix", "-volumeId=12", "/data")).isEqualTo(ExitCode.OK);
        assertThat(world.out().lines().map(line -> line.replaceAll(":.*", ""))).containsExactly("ttl_18", "plain_12");
        assertThat(world.run("fix", "-volumeId=7", "/data")).isEqualTo(ExitCode.FAILED);
        assertThat(world.err()).contains("no volume to fix in /data");
    }

    @Test
    @Timeout(60)
    void failsFastOnLockedDirectory() throws IOException {
        VolumeFixtures.load(world, "plain", "plain_12");
        byte[] before = VolumeFixtures.bytes(world.disk, "plain_12.dat");
        world.ticker = () -> 0; // The clock is frozen, so a timed wait would never expire.
        try (DiskLock server = world.disk.lock(VolumeFixtures.DATA.resolve(DirectoryLock.FILE_NAME), "process 4711")) {
            assertThat(server).isNotNull();
            assertThat(world.run("fix", "/data")).isEqualTo(ExitCode.FAILED);
            assertThat(world.run("compact", "-dir=/data", "-collection=plain", "-volumeId=12"))
                    .isEqualTo(ExitCode.FAILED);
            assertThat(world.run("export", "-dir=/data", "-collection=plain", "-volumeId=12"))
                    .isEqualTo(ExitCode.FAILED);
        }
        assertThat(world.err().lines())
                .hasSize(3)
                .allMatch(line -> line.contains("process 4711; stop the volume server"));
        assertThat(world.out()).isEmpty();
        assertThat(VolumeFixtures.bytes(world.disk, "plain_12.dat")).isEqualTo(before);
    }

    @Test
    void rejectsInvalidArguments() throws IOException {
        VolumeFixtures.load(world, "plain", "plain_12");
        assertThat(world.run("fix")).isEqualTo(ExitCode.OK);
        assertThat(world.err()).contains("nothing to do");
        assertThat(world.run("fix", "/data/plain_12.idx")).isEqualTo(ExitCode.USAGE);
        assertThat(world.run("fix", "-o=xml", "/data")).isEqualTo(ExitCode.USAGE);
        assertThat(world.run("fix", "/nowhere")).isEqualTo(ExitCode.FAILED);
        assertThat(world.run("fix", "-ecx", "/data")).isEqualTo(ExitCode.FATAL);
        assertThat(world.err())
                .contains(
                        "/nowhere does not exist",
                        "neither a directory nor a volume data file",
                        "offline repair of erasure-coded volumes");
    }
}
