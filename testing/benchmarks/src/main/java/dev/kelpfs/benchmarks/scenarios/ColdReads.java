package dev.kelpfs.benchmarks.scenarios;

import dev.kelpfs.benchmarks.runner.Endpoint;
import dev.kelpfs.benchmarks.runner.Options;
import dev.kelpfs.benchmarks.runner.Run;
import dev.kelpfs.benchmarks.runner.Scenario;
import dev.kelpfs.benchmarks.runner.Workload;
import dev.kelpfs.benchmarks.runner.Workspace;
import dev.kelpfs.core.FileId;
import dev.kelpfs.core.Ticker;
import dev.kelpfs.testkit.Seed;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;

/** Reads of files that are not in the page cache, against a server whose event loops block on the disk. */
final class ColdReads implements Scenario {
    private static final int VOLUMES = 7;
    private static final int FILE_BYTES = 4096;

    private final Loads loads;
    private final int files;
    private final int warmUpPasses;

    ColdReads(Options options) {
        loads = new Loads(options);
        files = options.number("files", 400_000, 100, 100_000_000);
        warmUpPasses = options.number("passes", 12, 0, 100);
    }

    @Override
    public void prepare(Run run) throws Exception {
        Path data = Files.createDirectories(run.workspace().resolve("data"));
        List<String> ids = new ArrayList<>();
        for (FileId id : FilledVolumes.fill(data, VOLUMES, files, new Seed(1).bytes(FILE_BYTES), Ticker.system()))
            ids.add("/" + id);
        Collections.shuffle(ids, new Seed(2).random());
        TargetFiles targets = new TargetFiles(run.workspace());
        Path warming = targets.write("warming", ids.subList(0, files / 7));
        Path measured = targets.write("measured", ids.subList(files / 7, files));
        for (ColdServer.Reads reads : List.of(ColdServer.Reads.INLINE, ColdServer.Reads.DEFAULT)) {
            run.eachRound(() -> {
                try (Workspace workspace = run.workspace().nested()) {
                    Endpoint server = workspace.java(ColdServer.class, reads.name(), data.toString());
                    server.poll(
                            Workspace.STARTUP_TIMEOUT, () -> workspace.http().get(server.address(), ids.getFirst()));
                    for (int pass = 0; pass < warmUpPasses; pass++) {
                        PageCache.drop(data, ".dat");
                        loads.send(Workload.get(server.address(), warming));
                    }
                    PageCache.drop(data, ".dat");
                    Workload once = Workload.getInOrder(server.address(), measured);
                    if (reads == ColdServer.Reads.INLINE) loads.measure(run, "GET, blocking", once, server);
                    else
                        loads.measure(run, "GET", once, server)
                                .relativeTo("GET, blocking")
                                .atLeast(1.8);
                }
            });
        }
    }
}
