package dev.kelpfs.volume;

import dev.kelpfs.core.CollectionName;
import dev.kelpfs.core.DiskType;
import dev.kelpfs.core.ReplicaPlacement;
import dev.kelpfs.core.Ttl;
import dev.kelpfs.core.VolumeId;
import dev.kelpfs.disk.Disk;
import dev.kelpfs.http.HttpServer;
import dev.kelpfs.storage.DataDirectoryOptions;
import dev.kelpfs.storage.NewVolume;
import dev.kelpfs.storage.Store;
import dev.kelpfs.storage.StoreEnvironment;
import dev.kelpfs.storage.StoreOptions;
import dev.kelpfs.storage.volume.Volume;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Has the JVM compile the code of small uploads and reads before users need it: after the start, the server sends such requests to itself.
 * They take the way of all others, from a socket to the files, but to a volume, a socket and metrics of their own. The files of that volume
 * lose their names as soon as they are open, are never synced, and are gone with it.
 *
 * <p>It ends as soon as users send requests: these have compiled what they need, and no more, while the compiler would be busy with uploads
 * for a server that is only read. Safe for all threads.
 */
final class WarmUp implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(WarmUp.class);
    private static final VolumeId VOLUME = new VolumeId(1);
    private static final String DIRECTORY = ".warm-up";
    /** Lets the server register at its master before. */
    private static final long DELAY_MILLIS = 100;
    /** Enough for the compilers, as the start-up cache tells them what is called often. */
    private static final int ROUNDS = 2_400 / WarmUpClient.CONNECTIONS;
    private static final int ROUNDS_BETWEEN_CHECKS = 10;
    private static final Duration LIMIT = Duration.ofSeconds(5);
    private static final Duration CLOSE_LIMIT = Duration.ofSeconds(5);
    /** Some may be checks of the server's health. */
    private static final int FEW_REQUESTS = 20;

    private final StoreEnvironment environment;
    private final LongSupplier requestsOfUsers;
    private final Port port;
    private final CountDownLatch closing = new CountDownLatch(1);
    private @Nullable Thread thread;

    /** Serves another store on a Unix socket, as the server serves its own, but counts nothing and lets everybody in who can connect. */
    @FunctionalInterface
    interface Port {
        HttpServer open(Store store, Path socket) throws IOException;
    }

    /** @param requestsOfUsers how many were answered so far */
    WarmUp(StoreEnvironment environment, LongSupplier requestsOfUsers, Port port) {
        this.environment = environment;
        this.requestsOfUsers = requestsOfUsers;
        this.port = port;
    }

    /** Starts it, once, and returns. @param data a directory with room for some megabytes */
    synchronized void start(Path data) {
        thread = Thread.ofPlatform().name("kelp-warm-up").daemon().start(() -> {
            try {
                if (!closing.await(DELAY_MILLIS, TimeUnit.MILLISECONDS) && !isInUse()) run(data.resolve(DIRECTORY));
            } catch (IOException | RuntimeException failed) {
                LOG.debug("warm-up failed; the first requests will be slower", failed);
            } catch (InterruptedException stopped) {
                Thread.currentThread().interrupt();
            }
        });
    }

    private void run(Path directory) throws IOException {
        Disk disk = environment.disk();
        // One that was killed may have left it.
        disk.deleteTree(directory);
        disk.createPrivateDirectory(directory);
        try (Store store = Store.openUnlogged(StoreOptions.of(List.of(DataDirectoryOptions.of(directory))), environment)) {
            store.allocate(new NewVolume(VOLUME, CollectionName.DEFAULT, ReplicaPlacement.SINGLE, Ttl.NONE, DiskType.HDD, 0));
            Volume volume = store.volume(VOLUME).orElseThrow(() -> new IOException("no space for a warm-up volume in " + directory));
            try {
                serve(store, directory);
            } finally {
                // Without a sync, unlike the end of the store.
                volume.unmount(false);
            }
        } finally {
            disk.deleteTree(directory);
        }
    }

    private void serve(Store store, Path directory) throws IOException {
        Path socket = directory.resolve("socket");
        try (HttpServer _ = port.open(store, socket); WarmUpClient client = new WarmUpClient(socket, VOLUME)) {
            client.send(1);
            // All connections are there, and nobody else gets one. Nothing is left behind, however this process ends.
            environment.disk().deleteTree(directory);
            long start = environment.ticker().nanos();
            while (client.rounds() < ROUNDS && closing.getCount() > 0 && !isInUse()
                    && environment.ticker().since(start).compareTo(LIMIT) < 0) {
                client.send(ROUNDS_BETWEEN_CHECKS);
            }
        }
    }

    private boolean isInUse() {
        return requestsOfUsers.getAsLong() > FEW_REQUESTS;
    }

    /** Stops it and waits for that. */
    @Override
    public void close() {
        closing.countDown();
        Thread running;
        synchronized (this) {
            running = thread;
        }
        try {
            if (running != null) running.join(CLOSE_LIMIT);
        } catch (InterruptedException interrupted) {
            Thread.currentThread().interrupt();
        }
    }
}
