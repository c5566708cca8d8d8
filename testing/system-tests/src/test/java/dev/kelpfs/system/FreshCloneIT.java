package dev.kelpfs.system;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assumptions.assumeThat;

import dev.kelpfs.testkit.Await;
import dev.kelpfs.testkit.TestDirectories;
import dev.kelpfs.testkit.TestDirectory;
import dev.kelpfs.testkit.net.PortPair;
import dev.kelpfs.testkit.process.ManagedProcess;
import dev.kelpfs.testkit.process.ProcessPlan;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/**
 * Runs the three commands from the documentation concurrently in a fresh clone: one builds while the others wait, and
 * then they form a cluster. This builds everything, so it is run separately: {@code testing/suite heavy}.
 */
@Tag("heavy")
@ExtendWith(TestDirectories.class)
class FreshCloneIT {
    private static final Duration BUILD_TIMEOUT = Duration.ofMinutes(15);
    private static final int TERMINALS = 3;

    @Test
    void threeTerminalsStartConcurrently(TestDirectory directory) throws Exception {
        Path root = Path.of("").toAbsolutePath().getParent().getParent();
        assumeThat(Files.exists(root.resolve(".git")))
                .as("not a git checkout, so it cannot be cloned")
                .isTrue();
        Path clone = directory.resolve("clone");
        try (ManagedProcess git = ManagedProcess.start(ProcessPlan.of(
                "git", directory.path(), List.of("git", "clone", "-q", root.toString(), clone.toString())))) {
            assertThat(git.awaitExit(BUILD_TIMEOUT)).as(git.log().tail()).isZero();
        }
        build(clone);
        assertFirstRequestsSucceed(clone);
    }

    private static void build(Path clone) throws InterruptedException {
        List<ManagedProcess> terminals = new ArrayList<>();
        try {
            for (int i = 0; i < TERMINALS; i++) {
                terminals.add(ManagedProcess.start(ProcessPlan.of("build-" + i, clone, List.of("./weed", "version"))));
            }
            for (ManagedProcess terminal : terminals) {
                assertThat(terminal.awaitExit(BUILD_TIMEOUT))
                        .as(terminal.log().tail())
                        .isZero();
                assertThat(terminal.log().find(Pattern.compile("^version ")))
                        .as(terminal.log().tail())
                        .isPresent();
            }
        } finally {
            terminals.forEach(ManagedProcess::close);
        }
    }

    /** The first request after the port opens must be assigned an id for a replicated file. */
    private static void assertFirstRequestsSucceed(Path clone) throws InterruptedException {
        List<PortPair> masters =
                Stream.generate(PortPair::reserve).limit(TERMINALS).toList();
        List<PortPair> volumes =
                Stream.generate(PortPair::reserve).limit(TERMINALS).toList();
        String peers =
                masters.stream().map(ports -> "localhost:" + ports.http()).collect(Collectors.joining(","));
        List<ManagedProcess> terminals = new ArrayList<>();
        try (HttpFiles http = new HttpFiles()) {
            for (int i = 0; i < TERMINALS; i++) {
                terminals.add(ManagedProcess.start(ProcessPlan.of(
                        "terminal-" + i,
                        clone,
                        List.of(
                                "./weed",
                                "server",
                                "-master.ip=localhost",
                                "-master.port=" + masters.get(i).http(),
                                "-dir=./" + i,
                                "-volume.port=" + volumes.get(i).http(),
                                "-master.peers=" + peers))));
            }
            for (PortPair master : masters) {
                String url = "localhost:" + master.http() + "/dir/assign?replication=001";
                FullResponse first =
                        Await.value("a master responds at " + url, Await.MAX_TIMEOUT, () -> Optional.of(http.get(url)));
                assertThat(first.status()).as(first.toString()).isEqualTo(200);
            }
        } finally {
            terminals.forEach(ManagedProcess::close);
            masters.forEach(PortPair::close);
            volumes.forEach(PortPair::close);
        }
    }
}
