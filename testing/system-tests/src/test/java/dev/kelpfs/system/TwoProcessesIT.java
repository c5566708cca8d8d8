package dev.kelpfs.system;

import static org.assertj.core.api.Assertions.assertThat;

import dev.kelpfs.testkit.Await;
import dev.kelpfs.testkit.Seed;
import dev.kelpfs.testkit.TestDirectories;
import dev.kelpfs.testkit.TestDirectory;
import dev.kelpfs.testkit.net.PortPair;
import dev.kelpfs.testkit.process.ManagedProcess;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/** Runs {@code weed master} and {@code weed volume} in separate processes, either of which can be killed. */
@ExtendWith(TestDirectories.class)
class TwoProcessesIT {
    private static final String HOST = "127.0.0.1";
    private static final Duration TIMEOUT = Await.MAX_TIMEOUT;

    private final PortPair masterPorts = PortPair.reserve();
    private final PortPair volumePorts = PortPair.reserve();
    private final HttpFiles http = new HttpFiles();

    @AfterEach
    void tearDown() {
        http.close();
        masterPorts.close();
        volumePorts.close();
    }

    @Test
    void readsContinueWithoutTheMasterAndWritesAfterItsRestart(TestDirectory directory) throws Exception {
        byte[] content = new Seed(6).bytes(10_000);
        Ledger ledger = new Ledger();
        ManagedProcess master = startMaster(directory);
        try (ManagedProcess volume = startVolume(directory)) {
            HttpFiles.Assignment place = http.assign(master());
            ledger.open(place);
            store(place, content);
            for (int i = 0; i < 50; i++) ledger.open(http.assign(master()));
            master.kill();
            assertThat(http.get(url(place)).body()).isEqualTo(content);
            assertThat(http.get(volume() + "/healthz").status()).isEqualTo(200);
            master = startMaster(directory);
            for (int i = 0; i < 50; i++) ledger.open(http.assign(master()));
            HttpFiles.Assignment later = http.assign(master());
            ledger.open(later);
            store(later, content);
            assertThat(http.get(url(place)).body()).isEqualTo(content);
            assertThat(http.get(master() + "/dir/lookup?volumeId=" + place.id().volume())
                            .text())
                    .contains(volume());
            assertThat(volume.isAlive()).isTrue();
        } finally {
            master.close();
        }
    }

    @Test
    void killedVolumeServerKeepsFiles(TestDirectory directory) throws Exception {
        byte[] content = new Seed(7).bytes(70_000);
        try (ManagedProcess master = startMaster(directory)) {
            HttpFiles.Assignment place;
            try (ManagedProcess volume = startVolume(directory)) {
                place = http.assign(master());
                store(place, content);
                volume.kill();
            }
            Await.until(
                    "the master stops assigning to the dead server",
                    TIMEOUT,
                    () -> http.get(master() + "/dir/assign").status() != 200);
            try (ManagedProcess volume = startVolume(directory)) {
                assertThat(http.get(url(place)).body()).isEqualTo(content);
                store(http.assign(master()), content);
                assertThat(volume.stop(TIMEOUT)).as("volume server exit code").isZero();
            }
            assertThat(master.stop(TIMEOUT)).as("master exit code").isZero();
        }
    }

    @Test
    void volumeServerServesReadsBeforeMasterStarts(TestDirectory directory) throws Exception {
        HttpFiles.Assignment place;
        byte[] content = new Seed(8).bytes(100);
        try (ManagedProcess master = startMaster(directory);
                ManagedProcess volume = startVolume(directory)) {
            place = http.assign(master());
            store(place, content);
            assertThat(volume.isAlive() && master.isAlive()).isTrue();
        }
        try (ManagedProcess volume = startVolume(directory)) {
            assertThat(http.get(url(place)).body()).as("read without a master").isEqualTo(content);
            try (ManagedProcess master = startMaster(directory)) {
                store(http.assign(master()), content);
                assertThat(volume.isAlive() && master.isAlive()).isTrue();
            }
        }
    }

    private ManagedProcess startMaster(TestDirectory directory) throws InterruptedException {
        ManagedProcess process = ManagedProcess.start(WeedLauncher.plan(
                "master",
                directory.path(),
                List.of("master", "-ip=" + HOST, "-port=" + masterPorts.http(), "-mdir=" + directory.resolve("mdir"))));
        process.awaitUntil(
                "the master is healthy",
                TIMEOUT,
                () -> http.get(master() + "/cluster/healthz").status() == 200);
        return process;
    }

    private ManagedProcess startVolume(TestDirectory directory) throws InterruptedException {
        ManagedProcess process = ManagedProcess.start(WeedLauncher.plan(
                "volume",
                directory.path(),
                List.of(
                        "volume",
                        "-ip=" + HOST,
                        "-port=" + volumePorts.http(),
                        "-dir=" + directory.resolve("data"),
                        "-mserver=" + master(),
                        "-preStopSeconds=0")));
        process.awaitUntil(
                "the volume server is healthy",
                TIMEOUT,
                () -> http.get(volume() + "/healthz").status() == 200);
        return process;
    }

    private void store(HttpFiles.Assignment place, byte[] content) throws Exception {
        assertThat(http.post(url(place), "application/octet-stream", content).status())
                .isEqualTo(201);
        assertThat(http.get(url(place)).body()).isEqualTo(content);
    }

    private String master() {
        return HOST + ":" + masterPorts.http();
    }

    private String volume() {
        return HOST + ":" + volumePorts.http();
    }

    private static String url(HttpFiles.Assignment place) {
        return place.url() + "/" + place.id();
    }
}
