package dev.kelpfs.benchmarks.scenarios;

import dev.kelpfs.benchmarks.runner.Endpoint;
import dev.kelpfs.benchmarks.runner.Figure;
import dev.kelpfs.benchmarks.runner.HttpFiles;
import dev.kelpfs.benchmarks.runner.Options;
import dev.kelpfs.benchmarks.runner.Run;
import dev.kelpfs.benchmarks.runner.Scenario;
import dev.kelpfs.benchmarks.runner.Workload;
import dev.kelpfs.benchmarks.runner.Workspace;
import dev.kelpfs.testkit.Seed;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;

/** The throughput of a newly started volume server in consecutive windows, relative to that of a warm server. */
final class WarmUp implements Scenario {
    private final Loads loads;
    private final int warmSeconds;
    private final byte[] content = new Seed(1).bytes(1024);

    WarmUp(Options options) {
        loads = new Loads(options);
        warmSeconds = options.number("warm-after", 60, 1, 3600);
    }

    @Override
    public void prepare(Run run) {
        run.eachRound(() -> {
            try (Workspace workspace = run.workspace().nested()) {
                Servers.BlobStore store = Servers.separate(workspace);
                TargetFiles targets = new TargetFiles(workspace);
                measure(
                        run,
                        "POST",
                        store.volume(),
                        () -> SmallFiles.form(
                                store.volume(), targets.freshIds(store.master(), loads.freshTargets(), ""), content));
            }
        });
        run.eachRound(() -> {
            try (Workspace workspace = run.workspace().nested()) {
                Servers.BlobStore store = Servers.separate(workspace);
                Path stored = new TargetFiles(workspace)
                        .storedIds("stored", store, SmallFiles.FILES_TO_READ, HttpFiles.BINARY, content);
                store.volume().process().kill();
                Endpoint volume = new Endpoint(
                        workspace.start(store.volume().process().plan()),
                        store.volume().address());
                String first = Files.readAllLines(stored).getFirst();
                volume.poll(Workspace.STARTUP_TIMEOUT, () -> workspace.http().get(volume.address(), first));
                measure(run, "GET", volume, () -> Workload.get(volume.address(), stored));
            }
        });
    }

    private void measure(Run run, String method, Endpoint volume, Callable<Workload> workload) throws Exception {
        List<Figure> windows = new ArrayList<>();
        long window = loads.duration().toSeconds();
        for (long start = 0; start < warmSeconds; start += window)
            windows.add(loads.measure(
                    run, method + ", " + start + " to " + (start + window) + " s", workload.call(), volume));
        loads.measure(run, method + ", warm", workload.call(), volume);
        for (Figure rate : windows) rate.relativeTo(method + ", warm");
    }
}
