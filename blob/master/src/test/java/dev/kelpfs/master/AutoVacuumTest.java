package dev.kelpfs.master;

import static org.assertj.core.api.Assertions.assertThat;

import dev.kelpfs.core.Ticker;
import dev.kelpfs.master.topology.HeartbeatSession;
import dev.kelpfs.master.topology.LiveTopology;
import dev.kelpfs.master.topology.LocationChange;
import dev.kelpfs.master.topology.TopologySettings;
import dev.kelpfs.master.vacuum.AutoVacuum;
import dev.kelpfs.master.vacuum.VacuumSwitch;
import dev.kelpfs.master.vacuum.Vacuumer;
import dev.kelpfs.master.volumeserver.VolumeServerCalls;
import dev.kelpfs.rpc.RpcChannels;
import dev.kelpfs.rpc.RpcRuntime;
import dev.kelpfs.wire.master.VolumeInformationMessage;
import java.io.IOException;
import java.time.Duration;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Tests periodic vacuuming. The test controls when the sleep between two runs ends. */
class AutoVacuumTest {
    private static final long SIZE_LIMIT = 1L << 30;
    private static final double THRESHOLD = 0.3;
    private static final Duration INTERVAL = Duration.ofMinutes(15);

    private final ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor();
    private final RpcRuntime rpc = RpcRuntime.start(1, threads);
    private final RpcChannels channels = new RpcChannels(rpc);
    private final ManualTicker ticker = new ManualTicker();
    private final LiveTopology topology =
            new LiveTopology(new TopologySettings(SIZE_LIMIT, 0.9, false), ticker, new NoOpListener());
    private final VacuumSwitch mayRun = new VacuumSwitch(() -> false);
    private volatile boolean leads = true;
    private FakeVolumeServer server;
    private AutoVacuum vacuum;

    @BeforeEach
    void start() throws Exception {
        server = new FakeVolumeServer(rpc, "a", "dc1", "r1", 10);
        reportGarbage(1, 300);
        reportGarbage(2, 299);
        Vacuumer vacuumer =
                new Vacuumer(topology, new VolumeServerCalls(channels), threads, () -> leads, 1, SIZE_LIMIT, 0);
        vacuum = new AutoVacuum(vacuumer, mayRun, () -> leads, THRESHOLD, ticker, () -> INTERVAL);
        vacuum.start();
        ticker.awaitNext();
    }

    @AfterEach
    void stop() throws IOException {
        vacuum.close();
        server.close();
        channels.close();
        rpc.close();
        threads.shutdownNow();
    }

    /** Reports a 1000-byte volume with the given number of deleted bytes. */
    private void reportGarbage(int volume, int bytes) {
        server.addVolume(VolumeInformationMessage.newBuilder()
                .setId(volume)
                .setVersion(3)
                .setSize(1000)
                .setDeletedByteCount(bytes)
                .setDeleteCount(1));
        topology.processHeartbeat(
                new HeartbeatSession(reason -> {}), server.full().build());
    }

    @Test
    void vacuumsVolumesAboveThresholdEachInterval() throws Exception {
        assertThat(server.calls).as("before the first interval has elapsed").isEmpty();
        ticker.runOnce();
        assertThat(server.calls).containsExactly("compact 1", "commit 1");
        ticker.runOnce();
        assertThat(server.calls).as("nothing new").hasSize(2);
        reportGarbage(2, 500);
        ticker.runOnce();
        assertThat(server.calls).containsExactly("compact 1", "commit 1", "compact 2", "commit 2");
    }

    @Test
    void onlyLeaderVacuums() throws Exception {
        leads = false;
        ticker.runOnce();
        assertThat(server.calls).isEmpty();
        leads = true;
        ticker.runOnce();
        assertThat(server.calls).containsExactly("compact 1", "commit 1");
    }

    @Test
    void doesNothingWhileDisabled() throws Exception {
        mayRun.set(false, false);
        ticker.runOnce();
        assertThat(server.calls).isEmpty();
        mayRun.set(true, false);
        ticker.runOnce();
        assertThat(server.calls).containsExactly("compact 1", "commit 1");
    }

    /** A fake ticker that advances only when the test ends a sleep. */
    private static final class ManualTicker implements Ticker {
        private final BlockingQueue<Duration> sleeps = new LinkedBlockingQueue<>();
        private final Semaphore wakeUps = new Semaphore(0);
        private volatile long nanos;

        @Override
        public long nanos() {
            return nanos;
        }

        @Override
        public void sleep(Duration time) throws InterruptedException {
            sleeps.add(time);
            wakeUps.acquire();
        }

        void awaitNext() throws InterruptedException {
            assertThat(sleeps.poll(60, TimeUnit.SECONDS)).isEqualTo(INTERVAL);
        }

        /** Ends the current sleep and waits for the next one, so that the run in between has finished. */
        void runOnce() throws InterruptedException {
            nanos += INTERVAL.toNanos();
            wakeUps.release();
            awaitNext();
        }
    }

    private static final class NoOpListener implements LiveTopology.Listener {
        @Override
        public void locationsChanged(LocationChange change) {}

        @Override
        public void registryDiffers(String nodeId) {}

        @Override
        public void serverJoined(String nodeId) {}
    }
}
