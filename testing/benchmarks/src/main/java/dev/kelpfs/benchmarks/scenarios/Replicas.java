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
import java.nio.file.Path;
import java.util.List;

/** Small writes with two replicas against writes with one, on two volume servers. */
final class Replicas implements Scenario {
    private final Loads loads;
    private final byte[] content = new Seed(1).bytes(1024);

    Replicas(Options options) {
        loads = new Loads(options);
    }

    @Override
    public void prepare(Run run) throws Exception {
        Workspace workspace = run.workspace();
        Endpoint master = Servers.master(workspace, "");
        Endpoint first = Servers.volume(workspace, master, "first", "");
        Endpoint second = Servers.volume(workspace, master, "second", "");
        new Servers.BlobStore(master, first).awaitWritable(workspace, "&replication=001");
        TargetFiles targets = new TargetFiles(workspace);
        for (String replication : List.of("000", "001")) {
            run.eachRound(() -> {
                // Assign ids from volumes on the server under load.
                Path fresh = targets.freshIds(
                        master, loads.freshTargets(), "&replication=" + replication + "&dataNode=" + first.hostPort());
                Workload writes = Workload.write(first.address(), "POST", fresh, HttpFiles.BINARY, content);
                Figure rate = loads.measure(run, "POST, replication " + replication, writes, first, second);
                if (replication.equals("001"))
                    rate.relativeTo("POST, replication 000").atLeast(0.45);
            });
        }
    }
}
