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
final class LeaderDeaths implements AutoCloseable {
    private static final byte[] CONTENT = new byte[1024];
    /** Settle time between two rounds. */
    private static final Duration SETTLED = Duration.ofSeconds(5);

    private final Cluster cluster;
    private final TextClient asking;
    private final Ticker ticker;
    private final Curl curl;
    private final KelpClient client;
    private final ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor();

    /** Results of all rounds for one kind of {@link MasterFailure}. */
    record Figures(List<Long> curlMillis, List<Long> clientMillis, long lookups, long failedLookups) {}

    private LeaderDeaths(Cluster cluster, Curl curl, TextClient asking, Ticker ticker) {
        this.cluster = cluster;
        this.curl = curl;
        this.asking = asking;
        this.ticker = ticker;
        this.client = KelpClient.connect(ClientOptions.of(cluster.masters()));
    }

    /** Starts the cluster and waits until it is healthy. */
    static LeaderDeaths of(Cluster cluster, TestDirectory directory, TextClient asking, Ticker ticker)
            throws IOException, InterruptedException {
        Path file = directory.resolve("file");
        Files.write(file, CONTENT);
        cluster.startAll();
        cluster.awaitHealthy();
        return new LeaderDeaths(cluster, new Curl(file), asking, ticker);
    }

    Figures measure(MasterDeath death, int rounds, String label) throws Exception {
        List<Long> curlMillis = new ArrayList<>();
        List<Long> clientMillis = new ArrayList<>();
        long lookups = 0;
        long failedLookups = 0;
        for (int round = 1; round <= rounds; round++) {
            int leader = cluster.awaitLeader();
            int survivor = (leader + 1) % Cluster.SERVERS;
            client.put(NewFile.of(CONTENT), Placement.DEFAULT);
            Lookups asked = Lookups.start(asking, cluster.master(survivor), volumeThatStays(survivor), "\"url\"");
            ManagedProcess process = cluster.masterProcess(leader);
            process.signal(death.signal);
            long startNanos = ticker.nanos();
            Future<Long> byClient = threads.submit(() -> millisToWrite(startNanos, this::clientWrites));
            curlMillis.add(millisToWrite(startNanos, () -> curl.write(cluster.master(survivor))));
            clientMillis.add(byClient.get());
            process.awaitExit(Await.LONGEST);
            cluster.startAll();
            cluster.awaitHealthy();
            Thread.sleep(SETTLED);
            asked.end();
            lookups += asked.asked();
            failedLookups += asked.failed();
            System.out.printf("%s: leader %s, round %d of %d: curl %d ms, client %d ms, %d lookups, %d failed%n", label, death.word,
                    round, rounds, curlMillis.getLast(), clientMillis.getLast(), asked.asked(), asked.failed());
        }
        return new Figures(curlMillis, clientMillis, lookups, failedLookups);
    }

    /** Returns a volume on a server that will not be killed. */
    private String volumeThatStays(int survivor) throws InterruptedException {
        return Await.value("an id on " + cluster.volume(survivor), Await.LONGEST, () -> {
            Optional<String> place = curl.assign(cluster.master(survivor), "?dataNode=" + cluster.volume(survivor));
            return place.map(found -> found.split("/")[1].split(",")[0]);
        });
    }

    private long millisToWrite(long startNanos, Cluster.Condition write) throws InterruptedException {
        cluster.await("a file is stored", ticker, write);
        return ticker.since(startNanos).toMillis();
    }

    private boolean clientWrites() {
        try {
            client.put(NewFile.of(CONTENT), Placement.DEFAULT);
            return true;
        } catch (KelpException notYet) {
            return false;
        }
    }

    @Override
    public void close() {
        threads.shutdownNow();
        client.close();
    }
}
