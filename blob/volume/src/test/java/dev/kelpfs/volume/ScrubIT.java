package dev.kelpfs.volume;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.kelpfs.serving.Listeners;
import dev.kelpfs.testkit.Await;
import dev.kelpfs.testkit.TestDirectories;
import dev.kelpfs.testkit.TestDirectory;
import dev.kelpfs.wire.volume.ScrubVolumeRequest;
import dev.kelpfs.wire.volume.ScrubVolumeResponse;
import dev.kelpfs.wire.volume.VolumeScrubMode;
import dev.kelpfs.wire.volume.VolumeStatusRequest;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/** Tests the scrub RPCs of a volume server. The storage engine's tests cover what a scrub detects. */
@ExtendWith(TestDirectories.class)
class ScrubIT {
    private static final int FILES = 3;
    private static final Duration TIMEOUT = Await.MAX_TIMEOUT;

    private Path directory;
    private RunningServer server;

    @BeforeEach
    void start(TestDirectory testDirectory) throws Exception {
        directory = testDirectory.path();
        server = RunningServer.start(directory);
        for (int volume = 3; volume <= 5; volume++) {
            server.allocate(volume);
            for (int i = 1; i <= FILES; i++)
                assertThat(server.put(path(volume, i), content(i)).statusCode()).isEqualTo(201);
        }
    }

    @AfterEach
    void stop() throws IOException {
        server.close();
    }

    private static String path(int volume, int i) {
        return "/" + volume + ",0" + i + "637037d6";
    }

    private static byte[] content(int i) {
        return ("content of file " + i).getBytes(StandardCharsets.UTF_8);
    }

    private ScrubVolumeResponse scrub(VolumeScrubMode mode, boolean mark, Integer... volumes) {
        return server.admin()
                .scrubVolume(ScrubVolumeRequest.newBuilder()
                        .setMode(mode)
                        .setMarkBrokenVolumesReadonly(mark)
                        .addAllVolumeIds(List.of(volumes))
                        .build());
    }

    private boolean isReadOnly(int volume) {
        return server.admin()
                .volumeStatus(
                        VolumeStatusRequest.newBuilder().setVolumeId(volume).build())
                .getIsReadOnly();
    }

    private void corrupt(String name, long at) throws IOException {
        try (FileChannel file = FileChannel.open(directory.resolve(name), StandardOpenOption.WRITE)) {
            file.write(ByteBuffer.wrap(new byte[] {1, 2, 3, 4}), at);
        }
    }

    @Test
    void countsHealthyVolumes() {
        for (VolumeScrubMode mode : List.of(VolumeScrubMode.INDEX, VolumeScrubMode.LOCAL, VolumeScrubMode.FULL)) {
            ScrubVolumeResponse all = scrub(mode, true);
            assertThat(all.getTotalVolumes()).isEqualTo(3);
            assertThat(all.getTotalFiles()).isEqualTo(3 * FILES);
            assertThat(all.getBrokenVolumeIdsList()).isEmpty();
            assertThat(all.getDetailsList()).isEmpty();
            assertThat(scrub(mode, false, 4).getTotalFiles()).isEqualTo(FILES);
        }
        assertThatThrownBy(() -> scrub(VolumeScrubMode.FULL, false, 3, 9))
                .hasMessageContaining("not found volume id 9");
        assertThatThrownBy(() -> scrub(VolumeScrubMode.CHECKSUM, false))
                .hasMessageContaining("unsupported volume scrub mode");
        assertThatThrownBy(() -> server.admin()
                        .scrubVolume(
                                ScrubVolumeRequest.newBuilder().setModeValue(99).build()))
                .hasMessageContaining("unsupported volume scrub mode 99");
    }

    @Test
    void reportsCorruptVolumeAndPersistsReadOnlyOnRequest() throws Exception {
        corrupt("4.dat", 30);
        assertThat(scrub(VolumeScrubMode.INDEX, false).getBrokenVolumeIdsList()).isEmpty();
        ScrubVolumeResponse found = scrub(VolumeScrubMode.FULL, false);
        assertThat(found.getTotalVolumes()).isEqualTo(3);
        assertThat(found.getBrokenVolumeIdsList()).containsExactly(4);
        assertThat(found.getDetailsList()).singleElement().asString().contains("volume 4: ", "4.dat at 8", "key 1 ");
        assertThat(isReadOnly(4)).isFalse();

        assertThat(scrub(VolumeScrubMode.FULL, true).getDetailsList()).last().isEqualTo("volume 4 is now read-only");
        assertThat(isReadOnly(4)).isTrue();
        assertThat(isReadOnly(3)).isFalse();
        assertThat(server.put(path(4, 9), content(9)).statusCode()).isEqualTo(500);
        assertThat(server.get(path(4, 2)).body())
                .as("intact files are still served")
                .isEqualTo(content(2));
        server.close();
        server = RunningServer.start(directory);
        assertThat(isReadOnly(4)).as("after a restart").isTrue();
        assertThat(isReadOnly(5)).isFalse();
    }

    /** Covers the background scrub, which runs about once a week. */
    @Test
    void backgroundScrubFindsCorruption() throws Exception {
        server.close();
        server = RunningServer.start(
                directory,
                config -> config.withListeners(Listeners.ephemeral("127.0.0.1").withMetrics(0)));
        corrupt("4.dat", 30);
        server.advanceTicker(Duration.ofMinutes(11));
        Await.until("the corrupt volume is counted", TIMEOUT, () -> corruptVolumesFound() >= 1);
        corrupt("5.dat", 30);
        server.advanceTicker(Duration.ofDays(8));
        // The first scrub may still be running and count volume 5 too. Volume 4 is counted once by each of the two
        // scrubs.
        Duration[] elapsed = {Duration.ZERO};
        Await.until("both are counted a week later", TIMEOUT, () -> {
            // A third scrub, another week later, would count volume 4 again and mask a missed volume 5.
            if (elapsed[0].toDays() < 5) {
                server.advanceTicker(Duration.ofMinutes(11));
                elapsed[0] = elapsed[0].plusMinutes(11);
            }
            return corruptVolumesFound() >= 3;
        });
    }

    private double corruptVolumesFound() throws Exception {
        String metrics = RunningServer.text(
                server.send(server.server().port("metrics").orElseThrow(), "GET", "/metrics", new byte[0]));
        return metrics.lines()
                .filter(line -> line.contains("scrub_volume_failures") && line.contains("BACKGROUND"))
                .mapToDouble(line -> Double.parseDouble(line.substring(line.lastIndexOf(' ') + 1)))
                .sum();
    }

    @Test
    void detectsModifiedIndex() throws IOException {
        corrupt("5.idx", 24);
        corrupt("3.idx", 48);
        assertThat(scrub(VolumeScrubMode.INDEX, false).getBrokenVolumeIdsList()).containsExactlyInAnyOrder(3, 5);
    }
}
