package dev.kelpfs.cluster;

import static dev.kelpfs.filer.cluster.ClusterBuilder.LOOPBACK;

import dev.kelpfs.core.Durability;
import dev.kelpfs.core.ServerAddress;
import dev.kelpfs.filer.FilerConfig;
import dev.kelpfs.filer.cluster.Cluster;
import dev.kelpfs.filer.cluster.ClusterBuilder;
import dev.kelpfs.filer.cluster.ClusterRuntime;
import dev.kelpfs.identity.AccessKey;
import dev.kelpfs.identity.Identities;
import dev.kelpfs.identity.Identity;
import dev.kelpfs.master.MasterConfig;
import dev.kelpfs.master.growth.GrowthSettings;
import dev.kelpfs.s3.S3Config;
import dev.kelpfs.s3.S3Server;
import java.io.IOException;
import java.net.HttpURLConnection;
import java.net.URI;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.locks.LockSupport;

/** An in-process master, volume server, filer and S3 gateway on free loopback ports. Thread-safe. */
final class LocalCluster implements AutoCloseable {
    /**
     * Allocates one volume at a time, because each bucket has dedicated volumes and tests use many buckets with few
     * files.
     */
    private static final GrowthSettings ONE_VOLUME = new GrowthSettings(1, 1, 1, 1, 0.9, false, false);

    private static final int MAX_VOLUMES = 10_000;
    private static final int MAX_WRITABLE_POLLS = 600;
    private static final long POLL_INTERVAL_NANOS = 50_000_000;

    private final FillableDisk disk;
    private final AccessKey key;
    private final Cluster cluster;

    /**
     * Starts a cluster.
     *
     * @param directory an existing, empty directory
     * @param buckets buckets to create if missing
     * @throws IOException if a server fails to start; nothing is left running
     */
    LocalCluster(ClusterRuntime runtime, Path directory, List<String> buckets, AccessKey key) throws IOException {
        this.disk = new FillableDisk(runtime.disk());
        this.key = key;
        S3Config s3 = new S3Config(LOOPBACK, Identities.NONE.with(key, Identity.administrator("test")))
                .with(S3Config.BUCKETS, buckets);
        this.cluster = new ClusterBuilder(runtime::environment)
                .add(ClusterBuilder.master(directory, config -> config.with(MasterConfig.GROWTH, ONE_VOLUME)))
                .add(
                        ClusterBuilder.volumeServer(directory, config -> config.withMaxVolumes(MAX_VOLUMES)),
                        () -> runtime.environment(disk))
                .add(ClusterBuilder.filer(
                        directory,
                        config -> FilerConfig.inMemory(config.server(), config.get(FilerConfig.MASTERS))
                                .with(FilerConfig.DURABILITY, Durability.RELAXED)))
                .add(context -> S3Server.start(s3, context.files(), context.environment())
                        .server())
                .start();
    }

    /** Stops the master. Use {@link #restartMaster} to start it again. */
    void stopMaster() {
        cluster.master().stop();
    }

    /** Restarts the master from its committed state, and blocks until the cluster is writable again. */
    void restartMaster() throws IOException {
        cluster.master().start();
        awaitWritable();
    }

    /** Stops the volume server. Use {@link #restartVolumes} to start it again with its data intact. */
    void stopVolumes() {
        cluster.volumeServer().stop();
    }

    /** Restarts the volume server and blocks until the cluster is writable again. */
    void restartVolumes() throws IOException {
        cluster.volumeServer().start();
        awaitWritable();
    }

    private void awaitWritable() throws IOException {
        HttpURLConnection last = null;
        for (int i = 0; i < MAX_WRITABLE_POLLS; i++) {
            last = (HttpURLConnection) URI.create("http://" + master().http() + "/dir/assign")
                    .toURL()
                    .openConnection();
            if (last.getResponseCode() == HttpURLConnection.HTTP_OK) return;
            LockSupport.parkNanos(POLL_INTERVAL_NANOS);
        }
        throw new IOException("the volume server did not re-register with the master: status "
                + (last == null ? 0 : last.getResponseCode()));
    }

    /**
     * Marks the volume server's disk as full or not. Clearing the flag restarts the server, because it checks free
     * space only periodically.
     */
    void setFull(boolean isFull) throws IOException {
        disk.setFull(isFull);
        if (isFull) return;
        stopVolumes();
        restartVolumes();
    }

    AccessKey key() {
        return key;
    }

    ServerAddress master() {
        return cluster.master().address();
    }

    ServerAddress filer() {
        return cluster.filer().address();
    }

    /** Returns the address of the S3 gateway. */
    ServerAddress gateway() {
        return cluster.members().getLast().address();
    }

    @Override
    public void close() {
        cluster.close();
    }
}
