package dev.kelpfs.benchmarks.failover;

import dev.kelpfs.client.ClientOptions;
import dev.kelpfs.client.KelpClient;
import dev.kelpfs.client.KelpException;
import dev.kelpfs.client.NewFile;
import dev.kelpfs.client.Placement;
import dev.kelpfs.core.Ticker;
import dev.kelpfs.testkit.Await;
import dev.kelpfs.testkit.TestDirectory;
import dev.kelpfs.testkit.process.ManagedProcess;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;

/** Repeatedly kills or stops the leader of a running cluster. Not thread-safe. */
final class LeaderFailovers implements AutoCloseable {
    private static final byte[] CONTENT = new byte[1024];
    /** Settle time between two rounds. */
    private static final Duration SETTLE_TIME = Duration.ofSeconds(5);

    private final Cluster cluster;
    private final TextClient http;
    private final Ticker ticker;
    private final Curl curl;
    private final KelpClient client;
    private final ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor();

    /** Results of all rounds for one kind of {@link MasterFailure}. */
    record Results(List<Long> curlMillis, List<Long> clientMillis, long lookups, long failedLookups) {}

    private LeaderFailovers(Cluster cluster, Curl curl, TextClient http, Ticker ticker) {
        this.cluster = cluster;
        this.curl = curl;
        this.http = http;
        this.ticker = ticker;
        this.client = KelpClient.connect(ClientOptions.of(cluster.masters()));
    }

    /** Starts the cluster and waits until it is healthy. */
    static LeaderFailovers of(Cluster cluster, TestDirectory directory, TextClient http, Ticker ticker)
            throws IOException, InterruptedException {
        Path file = directory.resolve("file");
        Files.write(file, CONTENT);
        cluster.startAll();
        cluster.awaitHealthy();
        return new LeaderFailovers(cluster, new Curl(file), http, ticker);
    }

    Results measure(MasterFailure failure, int rounds, String label) throws Exception {
        List<Long> curlMillis = new ArrayList<>();
        List<Long> clientMillis = new ArrayList<>();
        long lookups = 0;
        long failedLookups = 0;
        for (int round = 1; round <= rounds; round++) {
            int leader = cluster.awaitLeader();
            int survivor = (leader + 1) % Cluster.SERVERS;
            client.put(NewFile.of(CONTENT), Placement.DEFAULT);
            Lookups probe = Lookups.start(http, cluster.master(survivor), survivingVolume(survivor), "\"url\"");
            ManagedProcess process = cluster.masterProcess(leader);
            process.signal(failure.signal);
            long startNanos = ticker.nanos();
            Future<Long> byClient = threads.submit(() -> millisToWrite(startNanos, this::tryClientWrite));
            curlMillis.add(millisToWrite(startNanos, () -> curl.write(cluster.master(survivor))));
            clientMillis.add(byClient.get());
            process.awaitExit(Await.MAX_TIMEOUT);
            cluster.startAll();
            cluster.awaitHealthy();
            Thread.sleep(SETTLE_TIME);
            probe.stop();
            lookups += probe.sent();
            failedLookups += probe.failed();
            System.out.printf(
                    "%s: leader %s, round %d of %d: curl %d ms, client %d ms, %d lookups, %d failed%n",
                    label,
                    failure.label,
                    round,
                    rounds,
                    curlMillis.getLast(),
                    clientMillis.getLast(),
                    probe.sent(),
                    probe.failed());
        }
        return new Results(curlMillis, clientMillis, lookups, failedLookups);
    }

    /** Returns a volume on a server that will not be killed. */
    private String survivingVolume(int survivor) throws InterruptedException {
        return Await.value("an id on " + cluster.volume(survivor), Await.MAX_TIMEOUT, () -> {
            Optional<String> location = curl.assign(cluster.master(survivor), "?dataNode=" + cluster.volume(survivor));
            return location.map(found -> found.split("/")[1].split(",")[0]);
        });
    }

    private long millisToWrite(long startNanos, Cluster.Condition write) throws InterruptedException {
        cluster.await("a file is stored", ticker, write);
        return ticker.since(startNanos).toMillis();
    }

    private boolean tryClientWrite() {
        try {
            client.put(NewFile.of(CONTENT), Placement.DEFAULT);
            return true;
        } catch (KelpException e) {
            return false;
        }
    }

    @Override
    public void close() {
        threads.shutdownNow();
        client.close();
    }
}
