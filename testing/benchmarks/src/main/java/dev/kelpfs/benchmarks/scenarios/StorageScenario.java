package dev.kelpfs.benchmarks.scenarios;

import dev.kelpfs.benchmarks.runner.Figure;
import dev.kelpfs.benchmarks.runner.Options;
import dev.kelpfs.benchmarks.runner.Run;
import dev.kelpfs.benchmarks.runner.Scenario;
import dev.kelpfs.benchmarks.runner.Unit;
import dev.kelpfs.core.Ticker;
import java.io.IOException;
import java.nio.file.Files;
import java.time.Duration;
import java.util.List;
import java.util.TreeSet;

/** The storage engine on real files: appends, opening a large volume, and group commit. */
final class StorageScenario implements Scenario {
    /** Group commit has a target only where a sync is slow enough to be the bottleneck. */
    private static final double MIN_SYNC_MILLIS = 1;

    private final int needles;
    private final int writers;
    private final int volumes;
    private final Duration duration;
    private final Duration delay;

    StorageScenario(Options options) {
        needles = options.number("needles", 10_000_000, 1, 100_000_000);
        duration = Duration.ofSeconds(options.number("seconds", 2, 1, 600));
        writers = options.number("writers", 64, 1, 1_000);
        volumes = options.number("volumes", 7, 1, OpenedStore.MAX_VOLUMES);
        delay = Duration.ofMillis(options.number("delay-ms", 2, 0, 1_000));
    }

    @Override
    public void prepare(Run run) throws IOException {
        LargeVolume large =
                new LargeVolume(Files.createDirectory(run.workspace().resolve("large")), Ticker.system());
        double appends = large.fill(needles);
        run.afterRounds(() -> run.record("append, one thread", Unit.PER_SECOND, appends));
        run.eachRound(() -> run.record(
                        "open, " + needles + " needles",
                        Unit.SECONDS,
                        large.open(needles).toNanos() / 1e9)
                .atMost(3));
        DurableWrites writes = new DurableWrites(run.workspace().directory(), Ticker.system());
        for (Duration added : new TreeSet<>(List.of(Duration.ZERO, delay))) {
            for (int count : new TreeSet<>(List.of(1, volumes)))
                run.eachRound(() -> groupCommit(run, writes, count, added));
        }
    }

    private void groupCommit(Run run, DurableWrites writes, int count, Duration added)
            throws IOException, InterruptedException {
        String label = count + (count == 1 ? " volume, " : " volumes, ") + added.toMillis() + " ms added per sync: ";
        DurableWrites.Rate single = writes.measure(count, count, added, duration);
        DurableWrites.Rate shared = writes.measure(writers, count, added, duration);
        run.record(label + "one writer per volume", Unit.PER_SECOND, single.perSecond());
        run.record(label + "time per sync", Unit.MILLISECONDS, single.syncMillis());
        run.record(label + writers + " writers", Unit.PER_SECOND, shared.perSecond());
        run.record(label + "writes per sync", Unit.RATIO, shared.writesPerSync());
        Figure speedup = run.record(label + "speedup", Unit.RATIO, shared.perSecond() / single.perSecond());
        if (single.syncMillis() > MIN_SYNC_MILLIS) speedup.atLeast(count == 1 ? 20 : 6);
    }
}
