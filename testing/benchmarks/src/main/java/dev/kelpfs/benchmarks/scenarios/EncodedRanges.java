package dev.kelpfs.benchmarks.scenarios;

import dev.kelpfs.benchmarks.runner.Endpoint;
import dev.kelpfs.benchmarks.runner.Options;
import dev.kelpfs.benchmarks.runner.Run;
import dev.kelpfs.benchmarks.runner.Scenario;
import dev.kelpfs.benchmarks.runner.Unit;
import dev.kelpfs.benchmarks.runner.Workload;
import dev.kelpfs.benchmarks.runner.Workspace;
import dev.kelpfs.testkit.Seed;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/**
 * Reads of 64 KiB ranges of 1 MiB files from 2+1 shards against the same reads from replicas, on three healthy servers.
 * Like a client, the load goes to a server that the master lists for the volume.
 */
final class EncodedRanges implements Scenario {
    private static final int SERVERS = 3;
    private static final int FILES = 64;
    private static final List<String> RANGE = List.of("Range: bytes=262144-327679");

    private final Loads loads;

    EncodedRanges(Options options) {
        loads = new Loads(options);
    }

    @Override
    public void prepare(Run run) throws Exception {
        Workspace workspace = run.workspace();
        Endpoint master = Servers.master(workspace, "", "-defaultReplication=001");
        List<Endpoint> servers = Servers.volumes(workspace, master, SERVERS);
        Endpoint first = servers.getFirst();
        new Servers.BlobStore(master, first).awaitWritable(workspace, "");
        Path replicated = store(workspace, master, first, "replicated");
        Path encoded = store(workspace, master, first, "encoded");
        String volume = Files.readAllLines(encoded).getFirst().replaceAll("^/|,.*", "");
        workspace.shell("echo 'lock; ec.encode -ratio=2+1 -volumeId=" + volume + "' | '" + Options.weed()
                + "' shell -master=" + master.hostPort());
        Endpoint[] all = servers.toArray(Endpoint[]::new);
        run.eachRound(() -> {
            loads.measure(run, "replicas", reads(first, replicated), all);
            // Each server holds another shard, so all three are measured.
            double sum = 0;
            for (int i = 0; i < SERVERS; i++)
                sum += loads.measure(run, "shards through server " + i, reads(servers.get(i), encoded), all)
                        .last();
            run.record("shards", Unit.PER_SECOND, sum / SERVERS)
                    .relativeTo("replicas")
                    .atLeast(0.7);
        });
    }

    private static Workload reads(Endpoint server, Path targets) {
        return new Workload(server.address(), "GET", targets, Workload.Order.RANDOM, RANGE, new byte[0]);
    }

    private static Path store(Workspace workspace, Endpoint master, Endpoint server, String collection)
            throws Exception {
        List<String> ids = workspace
                .http()
                .assign(master.address(), FILES, "&collection=" + collection + "&dataNode=" + server.hostPort());
        Run.inParallel(ids.size(), i -> workspace.http().put(server.address(), ids.get(i), new Seed(i).bytes(1 << 20)));

        return new TargetFiles(workspace).write(collection, ids);
    }
}
