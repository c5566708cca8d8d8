package dev.kelpfs.benchmarks.failover;

import dev.kelpfs.benchmarks.runner.HttpFiles;
import dev.kelpfs.benchmarks.runner.Run;
import dev.kelpfs.benchmarks.runner.Unit;
import dev.kelpfs.client.KelpClient;
import dev.kelpfs.client.NewFile;
import dev.kelpfs.client.Placement;
import dev.kelpfs.core.Ticker;
import dev.kelpfs.testkit.Await;
import dev.kelpfs.testkit.process.ManagedProcess;
import dev.kelpfs.testkit.process.Signal;
import java.util.concurrent.Future;

/** Repeatedly kills or stops the leader of a cluster. */
record LeaderFailovers(Run run, Cluster cluster) {
    void measure(int rounds) throws Exception {
        cluster.startAll();
        cluster.awaitHealthy();
        KelpClient client = cluster.connect();
        for (int i = 0; i < rounds; i++) failOver(client, Signal.KILL, "killed (-9)", 0.8, 1.5);
        Failover.calibrate(run);
        for (int i = 0; i < rounds; i++) failOver(client, Signal.TERM, "stopped (SIGTERM)", 0.3, 0.6);
    }

    private void failOver(KelpClient client, Signal signal, String how, double medianSeconds, double maxSeconds)
            throws Exception {
        String label = cluster.deployment.label + ", leader " + how;
        int leader = cluster.awaitLeader();
        int survivor = (leader + 1) % Cluster.SERVERS;
        client.put(NewFile.of(Cluster.CONTENT), Placement.DEFAULT);
        Lookups lookups = new Lookups(cluster, survivor, survivingVolume(survivor), "\"url\"");
        ManagedProcess process = cluster.masterProcess(leader);
        process.signal(signal);
        long startNanos = Ticker.system().nanos();
        Future<Double> byClient = cluster.threads.submit(() -> cluster.awaitWrite(client, startNanos));
        run.record(label + ", time to next write (curl)", Unit.SECONDS, cluster.awaitWrite(survivor, startNanos))
                .eachAtMost(maxSeconds)
                .atMost(medianSeconds);
        run.record(label + ", time to next write (Kelp client)", Unit.SECONDS, byClient.get())
                .eachAtMost(maxSeconds)
                .atMost(medianSeconds);
        process.awaitExit(Await.MAX_TIMEOUT);
        cluster.startAll();
        cluster.awaitHealthy();
        Thread.sleep(Cluster.SETTLE_TIME);
        lookups.stop(run, label + ", lookups on a surviving master");
    }

    /** Returns a volume on a server that will not be killed. */
    private String survivingVolume(int survivor) throws InterruptedException {
        String server = HttpFiles.hostPort(cluster.volume(survivor));
        return Await.value(
                "an id on " + server,
                Await.MAX_TIMEOUT,
                () -> cluster.curl
                        .assign(cluster.master(survivor), "?dataNode=" + server)
                        .map(found -> found.split("/")[1].split(",")[0]));
    }
}
