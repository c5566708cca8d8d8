package dev.kelpfs.system;

import static org.assertj.core.api.Assertions.assertThat;

import dev.kelpfs.core.ServerAddress;
import dev.kelpfs.entry.ChunkIds;
import dev.kelpfs.filerclient.FilerClient;
import dev.kelpfs.filerclient.FilerClientOptions;
import dev.kelpfs.system.Incidents.Incident;
import dev.kelpfs.testkit.Await;
import dev.kelpfs.testkit.Seed;
import dev.kelpfs.testkit.TestDirectories;
import dev.kelpfs.testkit.TestDirectory;
import dev.kelpfs.wire.filer.FileChunk;
import java.io.IOException;
import java.net.http.HttpRequest.BodyPublishers;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/**
 * Simulates years of operation in minutes: disks vanish and return, addresses change, servers are evacuated and the
 * master's directory is lost, all while clients write. After each {@link Incident}, every acknowledged file must be
 * readable, or {@code cluster.check} must report its volume. Use {@code -Dkelp.incidents=100} for a longer run with a
 * new seed.
 */
@ExtendWith(TestDirectories.class)
class OperationsIT {
    private static final int INCIDENTS = Integer.getInteger("kelp.incidents", 0);
    /** Seed for the default run, which has each incident once. */
    private static final Seed SHORT = new Seed(1);

    private static final int FILES = 15;
    private static final int MAX_BYTES = 100_000;

    /** Sizes of the acknowledged files; each file's content is seeded with the hash of its path. */
    private final Map<String, Integer> files = new TreeMap<>();

    private final List<String> deleted = new ArrayList<>();
    private final HttpFiles http = new HttpFiles(Duration.ofSeconds(10));
    private int number;

    @Test
    void everyFileIsReadableOrReportedMissing(TestDirectory directory) throws Exception {
        Seed seed = INCIDENTS == 0 ? SHORT : Seed.announced("OperationsIT");
        SplittableRandom random = seed.random();
        try (http;
                OperatedCluster cluster = new OperatedCluster(directory, http, 3);
                FilerClient filer = FilerClient.connect(FilerClientOptions.of(ServerAddress.parse(cluster.filer())))) {
            Incidents incidents = new Incidents(cluster, seed.derive(1).random());
            write(cluster, random);
            List<Incident> deck = new ArrayList<>();
            for (int round = 1; round <= Math.max(INCIDENTS, Incident.values().length); round++) {
                if (deck.isEmpty()) deck.addAll(List.of(Incident.values()));
                Incident incident = deck.remove(random.nextInt(deck.size()));
                String what = "round " + round + " of seed " + seed + ", " + incident;
                System.out.println(what);
                SplittableRandom sizes = random.split();
                try (ExecutorService threads = Executors.newSingleThreadExecutor()) {
                    Future<?> writing = threads.submit(() -> {
                        write(cluster, sizes);
                        return null;
                    });
                    incidents.inject(incident);
                    writing.get();
                }
                write(cluster, random);
                delete(cluster, random);
                check(cluster, filer, what);
            }
            incidents.remountDisk();
            check(cluster, filer, "final check of seed " + seed);
            Await.until(
                    "no volumes are missing",
                    Await.MAX_TIMEOUT,
                    () -> !cluster.shell("cluster.check").out().contains("has been missing"));
        }
    }

    /** Stores files, retrying each until it succeeds. */
    private void write(OperatedCluster cluster, SplittableRandom random) throws InterruptedException {
        for (int i = 0; i < FILES; i++) {
            boolean isReplicated = random.nextBoolean();
            String path = (isReplicated ? "/two/" : "/one/") + number++;
            int bytes = random.nextInt(1, MAX_BYTES);
            String target = cluster.filer() + path + (isReplicated ? "?replication=001" : "");
            Await.until(path + " is stored", Await.MAX_TIMEOUT, () -> {
                FullResponse response =
                        http.send(http.request(target).PUT(BodyPublishers.ofByteArray(content(path, bytes))));
                if (response.status() != 201) throw new IOException(response.toString());
                return true;
            });
            files.put(path, bytes);
        }
    }

    private static byte[] content(String path, int bytes) {
        return new Seed(path.hashCode()).bytes(bytes);
    }

    private void delete(OperatedCluster cluster, SplittableRandom random) throws Exception {
        for (int i = 0; i < FILES / 3; i++) {
            String path = List.copyOf(files.keySet()).get(random.nextInt(files.size()));
            Await.until(
                    path + " is deleted",
                    Await.MAX_TIMEOUT,
                    () -> http.delete(cluster.filer() + path).status() == 204);
            files.remove(path);
            deleted.add(path);
        }
    }

    private void check(OperatedCluster cluster, FilerClient filer, String what) throws Exception {
        TreeSet<String> left = new TreeSet<>(files.keySet());
        Await.until(what + ": every file is readable, or cluster.check reports its volume", Await.MAX_TIMEOUT, () -> {
            left.removeIf(path -> isReadable(cluster, path));
            if (left.isEmpty()) return true;
            String report = cluster.shell("cluster.check").out();
            for (String path : left) {
                if (!isReported(filer, path, report))
                    throw new IOException(left.size() + " files are missing, including " + path + ": " + report);
            }
            return true;
        });
        for (String path : deleted)
            assertThat(http.get(cluster.filer() + path).status())
                    .as(what + ": " + path)
                    .isEqualTo(404);
    }

    private boolean isReadable(OperatedCluster cluster, String path) {
        try {
            FullResponse response = http.get(cluster.filer() + path);
            if (response.status() != 200) return false;
            assertThat(response.body()).as(path).isEqualTo(content(path, files.get(path)));
            return true;
        } catch (IOException e) {
            return false;
        } catch (InterruptedException e) {
            throw new IllegalStateException(e);
        }
    }

    private static boolean isReported(FilerClient filer, String path, String report) throws IOException {
        for (FileChunk chunk : filer.find(path)
                .orElseThrow(() -> new IOException("no entry for " + path))
                .getChunksList()) {
            String volume = ChunkIds.of(chunk).orElseThrow().volume().toString();
            if (Pattern.compile("has been missing volumes? [^\n]*\\b" + volume + "\\b")
                    .matcher(report)
                    .find()) return true;
        }
        return false;
    }
}
