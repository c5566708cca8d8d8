package dev.kelpfs.benchmarks.failover;

import dev.kelpfs.benchmarks.runner.Endpoint;
import dev.kelpfs.benchmarks.runner.Run;
import dev.kelpfs.benchmarks.runner.Unit;
import dev.kelpfs.core.ServerAddress;
import dev.kelpfs.core.Ticker;
import dev.kelpfs.core.tls.ClientTls;
import dev.kelpfs.rpc.RpcChannels;
import dev.kelpfs.testkit.Await;
import dev.kelpfs.wire.master.LookupVolumeRequest;
import dev.kelpfs.wire.master.LookupVolumeResponse.VolumeIdLocation;
import dev.kelpfs.wire.master.SeaweedGrpc;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Kills and restarts a six-process cluster that has many volumes. */
final class ManyVolumes {
    private static final int BATCH = 100;
    private static final Pattern VOLUME = Pattern.compile("\"Id\":([0-9]+)");

    private ManyVolumes() {}

    static void measure(Run run, Cluster cluster, int volumes, int restarts) throws Exception {
        String label = "six processes, all killed and restarted with " + volumes + " volumes, time ";
        String capacity = "-max=" + (volumes / Cluster.SERVERS + BATCH);
        cluster.startAll(capacity);
        cluster.awaitHealthy();
        Set<String> ids = grow(cluster, volumes);
        cluster.await("a write succeeds", () -> cluster.curl.write(cluster.master(0)));
        for (int i = 0; i < restarts; i++) {
            cluster.killAll();
            Failover.calibrate(run);
            long startNanos = Ticker.system().nanos();
            cluster.startAll(capacity);
            new Endpoint(cluster.masterProcess(0), cluster.master(0)).awaitOpen();
            run.record(label + "to next write", Unit.SECONDS, cluster.awaitWrite(0, startNanos))
                    .eachAtMost(Failover.START_SECONDS);
            awaitFound(cluster, ids);
            run.record(label + "until every master finds all volumes", Unit.SECONDS, Run.secondsSince(startNanos))
                    .eachAtMost(Failover.START_SECONDS);
            cluster.awaitHealthy();
        }
    }

    private static Set<String> grow(Cluster cluster, int volumes) throws Exception {
        int leader = cluster.awaitLeader();
        Set<String> ids = new HashSet<>();
        for (int attempt = 0; ids.size() < volumes; attempt++) {
            if (attempt > volumes / BATCH * 2 + 2)
                throw new IllegalStateException("the cluster has only " + ids.size() + " volumes");
            int count = Math.min(BATCH, volumes - ids.size());
            cluster.get(leader, "/vol/grow?count=" + count + "&collection=c" + attempt);
            Matcher found = VOLUME.matcher(cluster.get(leader, "/vol/status"));
            while (found.find()) ids.add(found.group(1));
            System.out.println(ids.size() + " volumes");
        }
        return ids;
    }

    /**
     * Looks up all volumes in a single request, because individual lookups would take longer than the interval being
     * measured.
     */
    private static void awaitFound(Cluster cluster, Set<String> ids) throws InterruptedException {
        LookupVolumeRequest all =
                LookupVolumeRequest.newBuilder().addAllVolumeOrFileIds(ids).build();
        try (RpcChannels channels =
                RpcChannels.standalone(ClientTls.NONE, Executors.newVirtualThreadPerTaskExecutor())) {
            for (ServerAddress master : cluster.masters()) {
                Await.until(master + " finds all volumes", Await.MAX_TIMEOUT, () -> {
                    List<VolumeIdLocation> found = SeaweedGrpc.newBlockingStub(channels.to(master))
                            .withDeadlineAfter(1, TimeUnit.SECONDS)
                            .lookupVolume(all)
                            .getVolumeIdLocationsList();
                    return found.size() == ids.size()
                            && found.stream().allMatch(volume -> volume.getLocationsCount() > 0);
                });
            }
        }
    }
}
