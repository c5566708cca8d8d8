package dev.kelpfs.benchmarks.scenarios;

import dev.kelpfs.benchmarks.runner.Endpoint;
import dev.kelpfs.benchmarks.runner.HttpFiles;
import dev.kelpfs.benchmarks.runner.Options;
import dev.kelpfs.benchmarks.runner.Run;
import dev.kelpfs.benchmarks.runner.Scenario;
import dev.kelpfs.benchmarks.runner.Unit;
import dev.kelpfs.benchmarks.runner.Workload;
import dev.kelpfs.testkit.Seed;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.function.BinaryOperator;

/** Small files by path against the same files by id, in one {@code weed server -filer}. */
final class FilerPaths implements Scenario {
    static final String GET_BY_ID = "GET by id";
    static final String STORED_BY_ID = "one assign and one POST";

    private final Loads loads;
    private final int files;
    private final int warmUpPasses;
    private final byte[] content;

    FilerPaths(Options options) {
        loads = new Loads(options);
        files = options.number("files", 20_000, 1, 10_000_000);
        warmUpPasses = options.number("passes", 14, 0, 100);
        content = new Seed(1).bytes(options.number("bytes", 4096, 1, 16_384));
    }

    @Override
    public void prepare(Run run) throws Exception {
        InetSocketAddress filer = run.workspace().reserve();
        Servers.BlobStore store = Servers.combined(run.workspace(), "-filer", "-filer.port=" + filer.getPort());
        TargetFiles targets = new TargetFiles(run.workspace());
        addByIdSteps(run, store, targets);
        addByPathSteps(run, "by path", store.awaitOpen(filer), targets, (_, path) -> path, 0.6, 0.45);
    }

    /** Adds the baselines {@link #GET_BY_ID} and {@link #STORED_BY_ID}. */
    void addByIdSteps(Run run, Servers.BlobStore store, TargetFiles targets) throws Exception {
        Path ids = targets.storedIds("ids", store, files, HttpFiles.BINARY, content);
        Path assign = targets.write("assign", List.of("/dir/assign"));
        run.eachRound(() -> loads.reads(run, GET_BY_ID, store.volume(), ids));
        run.eachRound(() -> {
            double assigns =
                    loads.reads(run, "dir/assign", store.master(), assign).last();
            Path fresh = targets.freshIds(store.master(), loads.freshTargets(), "");
            double posts = loads.writes(run, "POST by id", store.volume(), "POST", fresh, content)
                    .last();
            // Storing a file by id takes both requests, so their times add up.
            run.record(STORED_BY_ID, Unit.PER_SECOND, 1 / (1 / assigns + 1 / posts));
        });
    }

    /**
     * Adds reads and writes under {@code /objects}, named "GET label" and "PUT label".
     *
     * @param target turns a method and a path into a request target
     * @param minGet the target for reads, relative to the rate by id
     * @param minPut the target for writes, relative to the rate by id
     */
    void addByPathSteps(
            Run run,
            String label,
            Endpoint server,
            TargetFiles targets,
            BinaryOperator<String> target,
            double minGet,
            double minPut)
            throws Exception {
        List<String> paths = targets.freshPaths("/objects", files);
        List<String> uploads =
                paths.stream().map(path -> target.apply("PUT", path)).toList();
        Run.inParallel(files, i -> run.workspace().http().put(server.address(), uploads.get(i), content));
        Path stored = targets.write(
                label, paths.stream().map(path -> target.apply("GET", path)).toList());
        Callable<Workload> writes = () -> {
            List<String> fresh = targets.freshPaths("/objects", loads.freshTargets() / 3).stream()
                    .map(path -> target.apply("PUT", path))
                    .toList();
            return Workload.write(server.address(), "PUT", targets.write("fresh", fresh), HttpFiles.BINARY, content);
        };
        // A write by path runs so much code that the JIT compiler needs about a minute.
        for (int pass = 0; pass < warmUpPasses; pass++) loads.send(writes.call());
        run.eachRound(() -> loads.reads(run, "GET " + label, server, stored)
                .relativeTo(GET_BY_ID)
                .atLeast(minGet));
        run.eachRound(() -> loads.measure(run, "PUT " + label, writes.call(), server)
                .relativeTo(STORED_BY_ID)
                .atLeast(minPut));
    }
}
