package dev.kelpfs.system;

import static org.assertj.core.api.Assertions.assertThat;

import dev.kelpfs.testkit.Await;
import dev.kelpfs.testkit.Seed;
import dev.kelpfs.testkit.TestDirectories;
import dev.kelpfs.testkit.TestDirectory;
import dev.kelpfs.testkit.net.PortPair;
import dev.kelpfs.testkit.process.ManagedProcess;
import dev.kelpfs.testkit.process.Signal;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/**
 * Runs three filers that replicate their metadata, each with a user who modifies files. One filer is paused, and later
 * the founder is killed. The majority keeps serving, and afterwards all must be in sync.
 */
@Tag("heavy")
@ExtendWith(TestDirectories.class)
class SeveralFilersKillIT {
    private static final int FILERS = 3;
    private static final int OPERATIONS_PER_PHASE = 60;
    private static final String HOST = "127.0.0.1";

    private static ManagedProcess start(
            TestDirectory directory, HttpFiles http, String master, int number, PortPair ports)
            throws InterruptedException {
        ManagedProcess filer = ManagedProcess.start(WeedLauncher.plan(
                "filer-" + number,
                directory.path(),
                List.of(
                        "filer",
                        "-ip=" + HOST,
                        "-master=" + master,
                        "-port=" + ports.http(),
                        "-defaultStoreDir=" + directory.resolve("names-" + number))));
        filer.awaitUntil(
                "the filer is healthy",
                WeedServer.START_TIMEOUT,
                () -> http.get(HOST + ":" + ports.http() + "/healthz").status() == 200);
        return filer;
    }

    private static ToolResult shell(TestDirectory directory, WeedServer server, String line) throws Exception {
        return ToolResult.run(directory, line, "shell", "-master=" + server.master());
    }

    private static void awaitProgress(AtomicInteger done) throws InterruptedException {
        int goal = done.get() + OPERATIONS_PER_PHASE;
        Await.until("more operations complete", Await.MAX_TIMEOUT, () -> done.get() >= goal);
    }

    @Test
    void filersConvergeAfterKillAndPause(TestDirectory directory) throws Exception {
        Seed seed = Seed.announced("SeveralFilersKillIT");
        List<PortPair> ports = new ArrayList<>();
        List<ManagedProcess> filers = new ArrayList<>();
        try (HttpFiles http = new HttpFiles();
                WeedServer server = new WeedServer(directory, http).start();
                ExecutorService threads = Executors.newFixedThreadPool(FILERS)) {
            List<FilerTree> trees = new ArrayList<>();
            List<FilerUser> users = new ArrayList<>();
            for (int i = 0; i < FILERS; i++) {
                ports.add(PortPair.reserve());
                filers.add(start(directory, http, server.master(), i, ports.get(i)));
                trees.add(new FilerTree(http, HOST + ":" + ports.get(i).http()));
                users.add(
                        new FilerUser(trees.get(i), "/user-" + i, seed.derive(i).random()));
            }
            Await.until("all filers vote", Await.MAX_TIMEOUT, () -> {
                ToolResult group = shell(directory, server, "cluster.filers");
                return group.code() == 0
                        && group.out()
                                        .lines()
                                        .filter(line -> line.startsWith("follower "))
                                        .count()
                                == FILERS - 1;
            });
            AtomicBoolean isStopping = new AtomicBoolean();
            AtomicInteger done = new AtomicInteger();
            List<Future<?>> running = new ArrayList<>();
            for (FilerUser user : users) {
                running.add(threads.submit(() -> {
                    while (!isStopping.get() && user.performOperation()) done.incrementAndGet();
                    return null;
                }));
            }
            try {
                awaitProgress(done);
                filers.get(2).signal(Signal.STOP);
                awaitProgress(done);
                filers.get(2).signal(Signal.CONT);
                filers.get(0).kill();
                awaitProgress(done);
            } finally {
                isStopping.set(true);
            }
            for (Future<?> each : running) each.get();
            filers.set(0, start(directory, http, server.master(), 0, ports.get(0)));

            for (FilerUser user : users) user.verifyFiles();
            Await.until(
                    "all filers are in sync",
                    Await.MAX_TIMEOUT,
                    () -> shell(directory, server, "cluster.filers -compare=/").code() == 0);
            for (int i = 0; i < FILERS; i++) {
                String home = "/user-" + i;
                assertThat(trees.get((i + 1) % FILERS).all(home))
                        .as(home + " on another filer")
                        .isEqualTo(trees.get(i).all(home));
            }
        } finally {
            filers.forEach(ManagedProcess::close);
            ports.forEach(PortPair::close);
        }
    }
}
