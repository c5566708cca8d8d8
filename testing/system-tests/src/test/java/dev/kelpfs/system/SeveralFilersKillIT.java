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
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/**
 * Runs three filers with separate stores, each with a user who modifies files. One filer is killed and one is paused;
 * afterwards all must be in sync.
 */
@Tag("heavy")
@ExtendWith(TestDirectories.class)
class SeveralFilersKillIT {
    private static final int FILERS = 3;
    private static final int OPERATIONS = 150;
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
                        "-filerGroup=main",
                        "-defaultStoreDir=" + directory.resolve("names-" + number))));
        filer.awaitUntil(
                "the filer is healthy",
                WeedServer.START_TIMEOUT,
                () -> http.get(HOST + ":" + ports.http() + "/healthz").status() == 200);
        return filer;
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
            AtomicInteger done = new AtomicInteger();
            List<Future<?>> running = new ArrayList<>();
            for (FilerUser user : users) {
                running.add(threads.submit(() -> {
                    for (int i = 0; i < OPERATIONS && user.performOperation(); i++) done.incrementAndGet();
                    return null;
                }));
            }
            Await.until("some operations complete", Await.MAX_TIMEOUT, () -> done.get() > OPERATIONS / 3);
            filers.get(2).signal(Signal.STOP);
            Await.until("more operations complete", Await.MAX_TIMEOUT, () -> done.get() > OPERATIONS);
            filers.get(1).kill();
            running.get(0).get();
            filers.get(2).signal(Signal.CONT);
            for (Future<?> each : running) each.get();
            filers.set(1, start(directory, http, server.master(), 1, ports.get(1)));

            for (FilerUser user : users) user.verifyFiles();
            Await.until(
                    "all filers are in sync",
                    Await.MAX_TIMEOUT,
                    () -> ToolResult.run(
                                            directory,
                                            "cluster.filers -compare=/",
                                            "shell",
                                            "-filerGroup=main",
                                            "-master=" + server.master())
                                    .code()
                            == 0);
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
