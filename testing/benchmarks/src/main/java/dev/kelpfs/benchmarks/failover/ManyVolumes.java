package dev.kelpfs.benchmarks.failover;

import dev.kelpfs.core.ServerAddress;
import dev.kelpfs.core.Ticker;
import dev.kelpfs.rpc.RpcChannels;
import dev.kelpfs.rpc.RpcRuntime;
import dev.kelpfs.testkit.Await;
import dev.kelpfs.testkit.TestDirectory;
import dev.kelpfs.wire.master.LookupVolumeRequest;
import dev.kelpfs.wire.master.LookupVolumeResponse.VolumeIdLocation;
import dev.kelpfs.wire.master.SeaweedGrpc;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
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

    /**
     * Results for each restart: the time until a write succeeds, and the time until every master can look up every
     * volume.
     */
    record Results(List<Long> writeMillis, List<Long> foundMillis) {}

    static Results measure(
            Path weed, TextClient client, Ticker ticker, MachineSpeed machineSpeed, int volumes, int restarts)
            throws Exception {
        int maxVolumes = volumes / Cluster.SERVERS + BATCH;
        try (TestDirectory directory = TestDirectory.create("bench-volumes");
                Cluster cluster = new Cluster(Deployment.SIX, weed, directory, client, maxVolumes)) {
            Path file = directory.resolve("file");
            Files.write(file, new byte[1024]);
            Curl curl = new Curl(file);
            cluster.startAll();
            cluster.awaitHealthy();
            Set<String> ids = grow(cluster, client, volumes);
            Await.until("a write succeeds", Await.MAX_TIMEOUT, () -> curl.write(cluster.master(0)));
            Results results = new Results(new ArrayList<>(), new ArrayList<>());
            for (int restart = 1; restart <= restarts; restart++) {
                System.out.println("restart " + restart + " of " + restarts);
                cluster.killAll();
                machineSpeed.measure();
                long startNanos = ticker.nanos();
                cluster.startAll();
                cluster.awaitOpen(0);
                cluster.await("a file is stored", ticker, () -> curl.write(cluster.master(0)));
                results.writeMillis.add(ticker.since(startNanos).toMillis());
                awaitFound(cluster, ids);
                results.foundMillis.add(ticker.since(startNanos).toMillis());
                cluster.awaitHealthy();
            }
            return results;
        }
    }

    private static Set<String> grow(Cluster cluster, TextClient client, int volumes) throws Exception {
        String master = cluster.master(cluster.awaitLeader());
        Set<String> ids = new HashSet<>();
        for (int attempt = 0; ids.size() < volumes; attempt++) {
            if (attempt > volumes / BATCH * 2 + 2)
                throw new IllegalStateException("the cluster has only " + ids.size() + " volumes");
            int count = Math.min(BATCH, volumes - ids.size());
            client.text(master + "/vol/grow?count=" + count + "&collection=c" + attempt);
            Matcher found = VOLUME.matcher(client.text(master + "/vol/status"));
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
        try (RpcRuntime runtime = RpcRuntime.start(1, Executors.newVirtualThreadPerTaskExecutor());
                RpcChannels channels = new RpcChannels(runtime)) {
            for (int i = 0; i < Cluster.SERVERS; i++) {
                ServerAddress master = ServerAddress.parse(cluster.master(i));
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
