package dev.kelpfs.benchmarks.scenarios;

import dev.kelpfs.benchmarks.failover.SimulatedVolumeServers;
import dev.kelpfs.benchmarks.runner.Endpoint;
import dev.kelpfs.benchmarks.runner.Options;
import dev.kelpfs.benchmarks.runner.Run;
import dev.kelpfs.benchmarks.runner.Scenario;
import dev.kelpfs.benchmarks.runner.Workspace;
import dev.kelpfs.core.ServerAddress;
import dev.kelpfs.core.Ticker;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;

/** File id assignment by a master with many simulated volume servers, against one with 1,000 volumes on 10 servers. */
final class Assignments implements Scenario {
    private final Loads loads;
    private final int servers;

    Assignments(Options options) {
        loads = new Loads(options);
        servers = options.number("servers", 1_000, 10, 10_000);
    }

    @Override
    public void prepare(Run run) throws Exception {
        Endpoint few = master(run.workspace().own(run.workspace().nested()), 10, 100);
        Endpoint many = master(run.workspace().own(run.workspace().nested()), servers, 1_000);
        Path assign = new TargetFiles(run.workspace()).write("assign", List.of("/dir/assign"));
        String name = String.format(Locale.ROOT, "%,d volumes", servers * 1_000);
        run.eachRound(() -> loads.reads(run, "1,000 volumes", few, assign));
        run.eachRound(() -> {
            loads.reads(run, name, many, assign);
            run.figure(name + ", CPU time")
                    .relativeTo("1,000 volumes, CPU time")
                    .atMost(1.1);
        });
    }

    private static Endpoint master(Workspace workspace, int servers, int volumesEach) throws Exception {
        Endpoint master = Servers.master(workspace, "-Xmx2000m");
        workspace.own(new SimulatedVolumeServers(
                List.of(ServerAddress.parse(master.hostPort())), servers, volumesEach, Ticker.system()));
        for (int server = 1; server <= servers; server++) {
            String lookup = "/dir/lookup?volumeId=" + server * volumesEach;
            master.poll(Workspace.STARTUP_TIMEOUT, () -> workspace.http().get(master.address(), lookup));
        }
        return master;
    }
}
