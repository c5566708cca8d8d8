package dev.kelpfs.system;

import static org.assertj.core.api.Assertions.assertThat;

import dev.kelpfs.testkit.Await;
import dev.kelpfs.testkit.Seed;
import dev.kelpfs.testkit.TestDirectories;
import dev.kelpfs.testkit.TestDirectory;
import dev.kelpfs.testkit.net.PortPair;
import dev.kelpfs.testkit.process.ManagedProcess;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.InterruptedIOException;
import java.net.http.HttpRequest.BodyPublisher;
import java.net.http.HttpRequest.BodyPublishers;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/**
 * Tests a filer whose cluster is full and whose master is down: reads continue, writes fail with a clear reason, and no
 * data is orphaned.
 */
@Tag("heavy")
@ExtendWith(TestDirectories.class)
class FilerOutageIT {
    private static final String HOST = "127.0.0.1";
    private static final Duration TIMEOUT = Await.MAX_TIMEOUT;
    /** Longer than the filer's timeout for reaching a master. */
    private static final Duration RESPONSE_TIMEOUT = Duration.ofMinutes(3);

    private static final byte[] CONTENT = new Seed(9).bytes(700_000);
    private static final int LARGE = 12 << 20;

    private final List<PortPair> ports =
            List.of(PortPair.reserve(), PortPair.reserve(), PortPair.reserve(), PortPair.reserve());
    private final HttpFiles http = new HttpFiles(RESPONSE_TIMEOUT);
    private final List<ManagedProcess> processes = new ArrayList<>();

    @AfterEach
    void tearDown() {
        processes.reversed().forEach(ManagedProcess::close);
        http.close();
        ports.forEach(PortPair::close);
    }

    @Test
    void readsContinueAndFailedWritesLeaveNoOrphans(TestDirectory directory) throws Exception {
        ManagedProcess master = startMaster(directory);
        startVolume(directory, 1);
        ManagedProcess filer = startFiler(directory);
        AtomicInteger number = new AtomicInteger();
        FullResponse full = Await.value("the cluster is full", TIMEOUT, () -> {
            FullResponse response = put("/full-" + number.incrementAndGet(), BodyPublishers.ofByteArray(CONTENT));
            return response.status() == 201 ? Optional.empty() : Optional.of(response);
        });
        assertThat(full.status()).as(full.toString()).isEqualTo(507);
        assertThat(full.text()).contains("-max");

        startVolume(directory, 2);
        Await.until(
                "space is available again",
                TIMEOUT,
                () -> put("/kept", BodyPublishers.ofByteArray(CONTENT)).status() == 201);
        // The new process has never accessed that file's volume.
        filer.close();
        startFiler(directory);
        FullResponse cut = put("/cut?maxMB=1", BodyPublishers.ofInputStream(() -> new KillingStream(master)));
        assertThat(cut.status()).as(cut.toString()).isEqualTo(503);
        assertThat(cut.header("Retry-After")).isNotEmpty();
        assertThat(cut.text()).contains("master");
        assertThat(http.get(address(3) + "/kept").body()).isEqualTo(CONTENT);
        assertThat(http.get(address(3) + "/cut").status()).isEqualTo(404);

        startMaster(directory);
        Await.until(
                "writes succeed again",
                TIMEOUT,
                () -> put("/later", BodyPublishers.ofByteArray(CONTENT)).status() == 201);
        Await.until(
                "the failed upload's data is deleted",
                TIMEOUT,
                () -> ToolResult.run(directory, "volume.fsck -cutoffTimeAgo=0s", "shell", "-master=" + address(0))
                        .out()
                        .contains("no orphan data"));
    }

    /** A stream that kills the master once half of it has been read. */
    private static final class KillingStream extends InputStream {
        private final InputStream content = new ByteArrayInputStream(new Seed(10).bytes(LARGE));
        private final ManagedProcess master;

        KillingStream(ManagedProcess master) {
            this.master = master;
        }

        @Override
        public int read() {
            throw new UnsupportedOperationException("only bulk reads are supported");
        }

        @Override
        public int read(byte[] buffer, int from, int length) throws IOException {
            try {
                if (master.isAlive() && content.available() < LARGE / 2) master.kill();
            } catch (InterruptedException e) {
                throw new InterruptedIOException("upload interrupted");
            }
            return content.read(buffer, from, length);
        }
    }

    private FullResponse put(String path, BodyPublisher body) throws Exception {
        return http.send(http.request(address(3) + path).PUT(body));
    }

    private ManagedProcess startMaster(TestDirectory directory) throws Exception {
        return start(directory, 0, "master", "-volumeSizeLimitMB=1", "-mdir=" + directory.resolve("mdir"));
    }

    private ManagedProcess startFiler(TestDirectory directory) throws Exception {
        return start(directory, 3, "filer", "-defaultStoreDir=" + directory.resolve("names"), "-master=" + address(0));
    }

    private void startVolume(TestDirectory directory, int number) throws Exception {
        start(
                directory,
                number,
                "volume",
                "-max=" + (number == 1 ? 1 : 50),
                "-dir=" + directory.resolve("data-" + number),
                "-master=" + address(0),
                "-preStopSeconds=0");
    }

    private ManagedProcess start(TestDirectory directory, int number, String command, String... flags)
            throws Exception {
        List<String> arguments = new ArrayList<>(
                List.of(command, "-ip=" + HOST, "-port=" + ports.get(number).http()));
        arguments.addAll(List.of(flags));
        ManagedProcess process =
                ManagedProcess.start(WeedLauncher.plan(command + "-" + number, directory.path(), arguments));
        processes.add(process);
        String healthUrl = address(number) + (number == 0 ? "/cluster/healthz" : "/healthz");
        process.awaitUntil(
                "the server is healthy", TIMEOUT, () -> http.get(healthUrl).status() == 200);
        return process;
    }

    private String address(int number) {
        return HOST + ":" + ports.get(number).http();
    }
}
