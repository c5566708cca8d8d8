package dev.kelpfs.cluster;

import dev.kelpfs.core.ServerAddress;
import dev.kelpfs.disk.real.RealDisk;
import dev.kelpfs.filer.cluster.ClusterRuntime;
import dev.kelpfs.identity.AccessKey;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.HexFormat;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentMap;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Function;

/**
 * Starts and stops clusters on behalf of an application that has no access to Kelp's classes. Requests are lists of
 * strings, and replies are string maps. Thread-safe.
 *
 * <pre>
 * start DIRECTORY BUCKET…    starts a cluster in an empty directory; returns cluster (its id), endpoint,
 *                            accessKey, secretKey, filer, files, master
 * stop CLUSTER               stops the cluster and keeps its files
 * volumes CLUSTER STATE      stops ("away") or restarts ("back") the volume server, or marks its
 *                            disk "full" or "free"
 * master CLUSTER STATE       stops ("away") or restarts ("back") the master
 * </pre>
 * A failed request throws an {@link UncheckedIOException} or {@link IllegalArgumentException} with a user-facing
 * message.
 */
public final class ClusterControl implements Function<List<String>, Map<String, String>> {
    private static final int ID_BYTES = 10;
    private static final int SECRET_BYTES = 20;

    private final ClusterRuntime runtimes;
    private final ConcurrentMap<String, LocalCluster> clusters = new ConcurrentHashMap<>();
    private final AtomicInteger lastNumber = new AtomicInteger();

    /** Starts the runtimes that all clusters share. */
    public ClusterControl() {
        NettySettings.apply();
        ClassPreloader.load();
        // The portable disk avoids native calls, which the host JVM would warn about.
        runtimes = new ClusterRuntime(RealDisk.portable());
    }

    @Override
    public Map<String, String> apply(List<String> request) {
        try {
            return switch (request.getFirst()) {
                case "start" -> start(Path.of(request.get(1)), request.subList(2, request.size()));
                case "stop" -> stop(request.get(1));
                case "volumes" -> change(running(request.get(1)), request.get(2));
                case "master" -> changeMaster(running(request.get(1)), request.get(2));
                default ->
                    throw new IllegalArgumentException(
                            "expected start, stop, volumes or master, got " + request.getFirst());
            };
        } catch (IOException e) {
            throw new UncheckedIOException(e.getMessage(), e);
        }
    }

    private Map<String, String> start(Path directory, List<String> buckets) throws IOException {
        LocalCluster cluster =
                new LocalCluster(runtimes, directory, buckets, new AccessKey(random(ID_BYTES), random(SECRET_BYTES)));
        String number = Integer.toString(lastNumber.incrementAndGet());
        clusters.put(number, cluster);
        Map<String, String> reply = new LinkedHashMap<>();
        reply.put("cluster", number);
        reply.put("endpoint", http(cluster.gateway()));
        reply.put("accessKey", cluster.key().id());
        reply.put("secretKey", cluster.key().secret());
        reply.put("filer", http(cluster.filer()));
        reply.put("files", "kelp://" + cluster.filer());
        reply.put("master", cluster.master().toString());
        return reply;
    }

    private static String http(ServerAddress address) {
        return "http://" + address.http();
    }

    private Map<String, String> stop(String number) throws IOException {
        LocalCluster cluster = clusters.remove(number);
        if (cluster != null) cluster.close();
        return Map.of();
    }

    private LocalCluster running(String number) {
        LocalCluster cluster = clusters.get(number);
        if (cluster == null) throw new IllegalArgumentException("cluster " + number + " is not running");
        return cluster;
    }

    private static Map<String, String> change(LocalCluster cluster, String state) throws IOException {
        switch (state) {
            case "away" -> cluster.stopVolumes();
            case "back" -> cluster.restartVolumes();
            case "full", "free" -> cluster.setFull(state.equals("full"));
            default -> throw new IllegalArgumentException("expected away, back, full or free, got " + state);
        }
        return Map.of();
    }

    private static Map<String, String> changeMaster(LocalCluster cluster, String state) throws IOException {
        switch (state) {
            case "away" -> cluster.stopMaster();
            case "back" -> cluster.restartMaster();
            default -> throw new IllegalArgumentException("expected away or back, got " + state);
        }
        return Map.of();
    }

    private String random(int bytes) {
        byte[] randomBytes = new byte[bytes];
        runtimes.random().nextBytes(randomBytes);
        return HexFormat.of().withUpperCase().formatHex(randomBytes);
    }
}
