package dev.kelpfs.benchmarks.runner;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.kelpfs.benchmarks.runner.WrkLoad.LoadResult;
import dev.kelpfs.testkit.Await;
import dev.kelpfs.testkit.TestDirectories;
import dev.kelpfs.testkit.TestDirectory;
import dev.kelpfs.testkit.process.ClientPrograms;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

@ExtendWith(TestDirectories.class)
class LoadGeneratorTest {
    private static final InetSocketAddress ANY = new InetSocketAddress(InetAddress.getLoopbackAddress(), 0);

    @Test
    void getsResponses(TestDirectory directory) throws Exception {
        ClientPrograms.requireInstalled("wrk");
        shortLoad(directory, Duration.ofSeconds(1));
    }

    @Test
    void unreachableServerFailsInsteadOfReportingZero(TestDirectory directory) throws Exception {
        ClientPrograms.requireInstalled("wrk");
        InetSocketAddress gone;
        try (BaselineServer server = BaselineServer.start(ANY, 1)) {
            gone = server.address();
        }
        Workload workload = Workload.get(gone, targets(directory));
        assertThatThrownBy(() -> WrkLoad.run(workload, 2, Duration.ofMillis(50)))
                .isInstanceOf(IOException.class)
                .hasMessageContaining("wrk exited with code");
    }

    @Test
    void parsesWrkScriptOutput() throws IOException {
        LoadResult result = WrkLoad.parse("Running 1s test\n  2 threads\nkelp-load 1000 3 2000000 640 5100\n");
        assertThat(result).isEqualTo(new LoadResult(1000, 3, Duration.ofSeconds(2), 640_000, 5_100_000));
        assertThat(result.perSecond()).isEqualTo(500);
        assertThatThrownBy(() -> WrkLoad.parse("unable to connect"))
                .isInstanceOf(IOException.class)
                .hasMessageContaining("unable to connect");
    }

    private static void shortLoad(TestDirectory directory, Duration duration) throws Exception {
        try (BaselineServer server = BaselineServer.start(ANY, 1)) {
            for (Workload workload : List.of(
                    Workload.get(server.address(), targets(directory)),
                    new Workload(
                            server.address(),
                            "POST",
                            targets(directory),
                            Workload.Order.SEQUENTIAL,
                            List.of("Content-Type: text/plain"),
                            new byte[3000]))) {
                LoadResult result = Await.value(
                        "a load run with responses",
                        Await.MAX_TIMEOUT,
                        () -> Optional.of(WrkLoad.run(workload, 5, duration))
                                .filter(load -> load.requests() >= 5 || load.failures() > 0));
                assertThat(result.failures()).isZero();
                assertThat(result.p99Nanos())
                        .isGreaterThanOrEqualTo(result.p50Nanos())
                        .isPositive();
                assertThat(result.elapsed()).isGreaterThanOrEqualTo(duration.dividedBy(2));
            }
        }
    }

    private static Path targets(TestDirectory directory) throws IOException {
        return Files.write(directory.resolve("targets"), List.of("/1,01", "/2,02", "/3,03"));
    }
}
