package dev.kelpfs.cli.offline;

import static org.assertj.core.api.Assertions.assertThat;

import dev.kelpfs.cli.FakeWorld;
import dev.kelpfs.cli.command.ExitCode;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** Tests {@code weed compact} on a volume written by SeaweedFS. */
class CompactTest {
    private static final int INSIDE_A_RECORD = 143_552 + 20 + 3;

    private final FakeWorld world = new FakeWorld();
    private byte[] dat = {};

    @BeforeEach
    void load() throws IOException {
        VolumeFixtures.load(world, "plain", "plain_12");
        dat = VolumeFixtures.bytes(world.disk, "plain_12.dat");
    }

    private ExitCode compact(String... more) {
        String[] arguments = new String[4 + more.length];
        System.arraycopy(
                new String[] {"compact", "-dir=/data", "-collection=plain", "-volumeId=12"}, 0, arguments, 0, 4);
        System.arraycopy(more, 0, arguments, 4, more.length);
        return world.run(arguments);
    }

    @Test
    void writesNewFilesNextToOldOnes() throws IOException {
        assertThat(compact()).isEqualTo(ExitCode.OK);
        assertThat(VolumeFixtures.bytes(world.disk, "plain_12.dat")).isEqualTo(dat);
        byte[] compacted = VolumeFixtures.bytes(world.disk, "plain_12.cpd");
        assertThat(compacted.length).isLessThan(dat.length);
        assertThat(VolumeFixtures.bytes(world.disk, "plain_12.cpx")).hasSize(46 * 16);
        assertThat(world.out()).contains("46 files copied", "plain_12.cpd", "until you run with -commit");
        assertThat(world.err()).isEmpty();

        // A second run starts from scratch.
        assertThat(compact("-method=index", "-preallocateMB=1")).isEqualTo(ExitCode.OK);
        assertThat(VolumeFixtures.bytes(world.disk, "plain_12.cpd")).isEqualTo(compacted);
    }

    @Test
    void commitReplacesFilesAndPreservesContent() throws IOException {
        Map<String, ByteBuffer> before = VolumeFixtures.contents(world.disk, "plain_12", "plain");
        assertThat(compact("-commit", "-o=json")).isEqualTo(ExitCode.OK);
        JsonNode report = new JsonMapper().readTree(world.out());
        assertThat(report.get("committed").asBoolean()).isTrue();
        assertThat(report.get("datBytesBefore").asInt()).isEqualTo(dat.length);
        byte[] after = VolumeFixtures.bytes(world.disk, "plain_12.dat");
        assertThat(report.get("datBytesAfter").asInt()).isEqualTo(after.length).isLessThan(dat.length);
        assertThat(VolumeFixtures.contents(world.disk, "plain_12", "plain")).isEqualTo(before);
        for (String left : new String[] {"plain_12.cpd", "plain_12.cpx", "plain_12.cpc"}) {
            assertThat(world.disk.exists(VolumeFixtures.DATA.resolve(left)))
                    .as(left)
                    .isFalse();
        }
    }

    @Test
    void unreadableLiveRecordAbortsUnlessDropped() throws IOException {
        Map<String, ByteBuffer> before = VolumeFixtures.contents(world.disk, "plain_12", "plain");
        VolumeFixtures.corrupt(world.disk, "plain_12.dat", INSIDE_A_RECORD);
        byte[] corrupted = VolumeFixtures.bytes(world.disk, "plain_12.dat");

        assertThat(compact("-commit")).isEqualTo(ExitCode.FAILED);
        assertThat(VolumeFixtures.bytes(world.disk, "plain_12.dat")).isEqualTo(corrupted);
        assertThat(world.disk.exists(VolumeFixtures.DATA.resolve("plain_12.cpd")))
                .isFalse();
        assertThat(world.err()).contains("unreadable live record", "at 143552", "-dropUnreadable");
        assertThat(world.out()).isEmpty();

        assertThat(compact("-commit", "-dropUnreadable", "-o=json")).isEqualTo(ExitCode.OK);
        assertThat(new JsonMapper().readTree(world.out()).get("dropped").size()).isEqualTo(1);
        Map<String, ByteBuffer> after = VolumeFixtures.contents(world.disk, "plain_12", "plain");
        assertThat(after).hasSize(before.size() - 1);
        assertThat(before).containsAllEntriesOf(after);
    }

    @Test
    void compactsCorruptVolumeWithDropUnreadable() throws IOException {
        // Corrupt the key in the header of an indexed record, so that only this record is lost.
        VolumeFixtures.corrupt(world.disk, "plain_12.dat", 143_552 + 11);
        assertThat(compact("-commit")).isEqualTo(ExitCode.FAILED);
        assertThat(world.err()).contains("weed fix", "-dropUnreadable");
        assertThat(compact("-commit", "-dropUnreadable")).isEqualTo(ExitCode.OK);
        assertThat(world.out()).contains("1 unreadable files dropped", "the compacted files are committed");
        assertThat(world.err()).contains("dropped: ");
    }

    @Test
    void listsEachRecordLostFromTruncatedDataFile() throws IOException {
        Map<String, ByteBuffer> before = VolumeFixtures.contents(world.disk, "plain_12", "plain");
        VolumeFixtures.write(world.disk, "plain_12.dat", Arrays.copyOf(dat, 143_552));
        assertThat(compact("-commit")).isEqualTo(ExitCode.FAILED);
        assertThat(compact("-commit", "-dropUnreadable", "-o=json")).isEqualTo(ExitCode.OK);
        JsonNode dropped = new JsonMapper().readTree(world.out()).get("dropped");
        assertThat(dropped)
                .isNotEmpty()
                .allSatisfy(record -> assertThat(record.asString()).contains("plain_12.dat at "));
        Map<String, ByteBuffer> after = VolumeFixtures.contents(world.disk, "plain_12", "plain");
        // A deletion with a missing tombstone is also reported; the key stays deleted, as recorded in the index.
        long files = dropped.valueStream()
                .filter(record -> !record.asString().contains("a deletion of key"))
                .count();
        assertThat(after).hasSize(before.size() - (int) files);
        assertThat(before).containsAllEntriesOf(after);
    }

    @Test
    void rejectsInvalidArguments() {
        assertThat(compact("-method=guess")).isEqualTo(ExitCode.USAGE);
        assertThat(compact("-preallocateMB=-1")).isEqualTo(ExitCode.USAGE);
        assertThat(compact("-o=xml")).isEqualTo(ExitCode.USAGE);
        assertThat(compact("more")).isEqualTo(ExitCode.USAGE);
        assertThat(world.run("compact", "-dir=/data")).isEqualTo(ExitCode.USAGE);
        assertThat(world.run("compact", "-dir=/data", "-volumeId=12")).isEqualTo(ExitCode.FAILED);
        assertThat(world.err())
                .contains("/data/12.dat does not exist, but found plain_12.dat; specify its -collection");
        assertThat(world.run("compact", "-dir=/nowhere", "-volumeId=12")).isEqualTo(ExitCode.FAILED);
        assertThat(world.out()).isEmpty();
    }
}
