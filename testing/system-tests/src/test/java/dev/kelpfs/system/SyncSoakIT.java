package dev.kelpfs.system;

import static org.assertj.core.api.Assertions.assertThat;

import dev.kelpfs.testkit.Await;
import dev.kelpfs.testkit.Seed;
import dev.kelpfs.testkit.TestDirectories;
import dev.kelpfs.testkit.TestDirectory;
import dev.kelpfs.testkit.process.ManagedProcess;
import dev.kelpfs.testkit.process.Signal;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;
import org.junit.jupiter.api.extension.ExtendWith;

/**
 * Applies random changes to two clusters, one of which is paused for a while, and repeatedly kills the sync process.
 * Afterwards both must have the same files. The seed reproduces the changes, but not the timing.
 */
@EnabledIfSystemProperty(
        named = "kelp.sync.changes",
        matches = "\\d+",
        disabledReason = "takes minutes; run testing/suite sync-soak")
@ExtendWith(TestDirectories.class)
class SyncSoakIT {
    private static final int CHANGES = Integer.getInteger("kelp.sync.changes", 0);
    private static final int KILLS = Integer.getInteger("kelp.sync.kills", 5);
    private static final int DIRECTORIES = 20;
    private static final int FILES = 25;
    /** Maximum wait for both sides to converge, in multiples of {@link Await#MAX_TIMEOUT}. */
    private static final int MAX_WAITS = 10;

    @Test
    void clustersConverge(TestDirectory directory, TestDirectory first, TestDirectory second) throws Exception {
        Seed seed = Seed.announced("SyncSoakIT");
        try (HttpFiles http = new HttpFiles();
                WeedServer a = new WeedServer(first, http).withFiler();
                WeedServer b = new WeedServer(second, http).withFiler();
                ExecutorService threads = Executors.newFixedThreadPool(2)) {
            a.start();
            b.start();
            AtomicInteger done = new AtomicInteger();
            AtomicInteger doneByA = new AtomicInteger();
            FilerTree treeOfA = new FilerTree(http, a.filer());
            FilerTree treeOfB = new FilerTree(http, b.filer());
            Future<?> changesOfA =
                    threads.submit(() -> change(treeOfA, seed.derive(1).random(), done, doneByA));
            Future<?> changesOfB =
                    threads.submit(() -> change(treeOfB, seed.derive(2).random(), done, new AtomicInteger()));
            List<String> command = List.of("filer.sync", "-a=" + a.filer(), "-b=" + b.filer());
            for (int kill = 1; kill <= KILLS; kill++) {
                try (ManagedProcess sync =
                        ManagedProcess.start(WeedLauncher.plan("sync-" + kill, directory.path(), command))) {
                    int wanted = Math.min(CHANGES, (int) ((long) CHANGES * kill / KILLS));
                    if (kill == (KILLS + 1) / 2) pause(b, sync, doneByA);
                    sync.awaitUntil(
                            wanted + " changes are made",
                            Await.MAX_TIMEOUT,
                            () -> done.get() >= wanted || changesOfA.isDone() && changesOfB.isDone());
                    sync.kill();
                }
            }
            changesOfA.get();
            changesOfB.get();
            try (ManagedProcess sync = ManagedProcess.start(WeedLauncher.plan("sync", directory.path(), command))) {
                awaitInSync(sync, treeOfA, treeOfB);
            }
            ToolResult verified =
                    ToolResult.run(directory, "", "filer.sync.verify", "-a=" + a.filer(), "-b=" + b.filer());
            assertThat(verified.code()).as(verified.toString()).isZero();
        }
    }

    private static void awaitInSync(ManagedProcess sync, FilerTree a, FilerTree b) throws InterruptedException {
        for (int wait = 1; ; wait++) {
            try {
                sync.awaitUntil("both clusters are in sync", Await.MAX_TIMEOUT, () -> {
                    Map<String, String> all = a.all("/s");
                    return !all.isEmpty() && all.equals(b.all("/s"));
                });
                return;
            } catch (AssertionError e) {
                if (wait == MAX_WAITS) throw e;
            }
        }
    }

    /** Suspends one side's processes until the other side has made more changes. */
    private static void pause(WeedServer paused, ManagedProcess sync, AtomicInteger othersChanges)
            throws InterruptedException {
        int before = othersChanges.get();
        paused.process().signal(Signal.STOP);
        try {
            sync.awaitUntil(
                    "the other side makes progress",
                    Await.MAX_TIMEOUT,
                    () -> othersChanges.get() >= Math.min(CHANGES / 2, before + CHANGES / 10));
        } finally {
            paused.process().signal(Signal.CONT);
        }
    }

    private static Void change(FilerTree tree, SplittableRandom random, AtomicInteger done, AtomicInteger own)
            throws Exception {
        for (int i = 0; i < CHANGES / 2; i++) {
            String path = path(random);
            try {
                switch (random.nextInt(10)) {
                    case 0, 1 -> tree.delete(path);
                    case 2 -> tree.move(path, path(random));
                    case 3 ->
                        tree.move(
                                "/s/" + random.nextInt(DIRECTORIES),
                                "/s/" + random.nextInt(DIRECTORIES) + "/moved-" + i);
                    case 4 -> tree.append(path, "more " + i + "\n");
                    default -> tree.put(path, "change " + i + " of " + tree.filer() + "\n");
                }
            } catch (IOException ignored) {
                // The path is a directory, or the pause exceeded the request timeout; move on to the next change.
            }
            done.incrementAndGet();
            own.incrementAndGet();
        }
        return null;
    }

    private static String path(SplittableRandom random) {
        return "/s/" + random.nextInt(DIRECTORIES) + "/" + random.nextInt(FILES);
    }
}
