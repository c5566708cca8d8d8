package dev.kelpfs.system;

import static org.assertj.core.api.Assertions.assertThat;

import dev.kelpfs.testkit.Await;
import dev.kelpfs.testkit.Seed;
import dev.kelpfs.testkit.TestDirectories;
import dev.kelpfs.testkit.TestDirectory;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/**
 * Runs a thousand random operations from several clients against a filer that is killed repeatedly. After each restart
 * every client must find its files as it left them, and at the end there must be no orphaned or missing data. Use
 * {@code -Dkelp.filer.kills=20} for a longer run.
 */
@ExtendWith(TestDirectories.class)
class FilerKillIT {
    private static final int CLIENTS = 4;
    private static final int KILLS = Integer.getInteger("kelp.filer.kills", 3);
    private static final int OPERATIONS = 340;

    @Test
    void killsCauseNoDataLossOrOrphans(TestDirectory directory) throws Exception {
        Seed seed = Seed.announced("FilerKillIT");
        SplittableRandom random = seed.random();
        try (HttpFiles http = new HttpFiles();
                WeedServer server = new WeedServer(directory, http).withFiler();
                ExecutorService threads = Executors.newFixedThreadPool(CLIENTS)) {
            server.start();
            List<FilerUser> users = new ArrayList<>();
            for (int i = 0; i < CLIENTS; i++) {
                users.add(new FilerUser(
                        new FilerTree(http, server.filer()),
                        "/client-" + i,
                        seed.derive(i).random()));
            }
            for (int kill = 1; kill <= KILLS; kill++) {
                operate(threads, users, server, random.nextInt(OPERATIONS * 3 / 4, OPERATIONS));
                server.start();
                for (FilerUser user : users) user.verifyFiles();
            }
            operate(threads, users, server, Integer.MAX_VALUE);
            for (FilerUser user : users) user.verifyFiles();

            String master = "-master=" + server.master();
            Await.until(
                    "orphaned data is deleted",
                    WeedServer.START_TIMEOUT,
                    () -> ToolResult.run(directory, "volume.fsck -cutoffTimeAgo=0s", "shell", master)
                            .out()
                            .contains("no orphan data"));
            ToolResult missing = ToolResult.run(directory, "volume.fsck -findMissingChunksInFiler", "shell", master);
            assertThat(missing.code()).as(missing.toString()).isZero();
        }
    }

    /**
     * Runs the workload of all users.
     *
     * @param killAfter the number of operations after which the server is killed, while others are in flight
     */
    private static void operate(ExecutorService threads, List<FilerUser> users, WeedServer server, int killAfter)
            throws Exception {
        AtomicInteger done = new AtomicInteger();
        List<Future<?>> running = new ArrayList<>();
        for (FilerUser user : users) {
            running.add(threads.submit(() -> {
                while (done.get() < OPERATIONS && user.performOperation()) {
                    if (done.incrementAndGet() == killAfter) server.process().kill();
                }
                return null;
            }));
        }
        for (Future<?> each : running) each.get();
    }
}
