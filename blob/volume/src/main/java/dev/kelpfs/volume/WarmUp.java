package dev.kelpfs.volume;

import dev.kelpfs.core.CollectionName;
import dev.kelpfs.core.DiskType;
import dev.kelpfs.core.Interrupts;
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
 * Warms up the JIT compiler by having the server send itself small uploads and reads after startup. The requests follow
 * the normal path from socket to disk, but use a separate volume, socket and metrics registry. The scratch volume's
 * files are unlinked as soon as they are open and are never synced.
 *
 * <p>The warm-up stops as soon as real traffic arrives, since real traffic triggers the right JIT compilations;
 * otherwise the compiler could be busy with the upload path on a server that only serves reads. Thread-safe.
 */
final class WarmUp implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(WarmUp.class);
    private static final VolumeId VOLUME = new VolumeId(1);
    private static final String DIRECTORY = ".warm-up";
    /** Initial delay, which gives the server time to register with its master. */
    private static final long DELAY_MILLIS = 100;
    /**
     * Number of rounds. This suffices because the startup cache already tells the JIT compilers which methods are hot.
     */
    private static final int ROUNDS = 2_400 / WarmUpClient.CONNECTIONS;

    private static final int ROUNDS_PER_CHECK = 10;
    private static final Duration MAX_DURATION = Duration.ofSeconds(5);
    private static final Duration CLOSE_TIMEOUT = Duration.ofSeconds(5);
    /** Number of user requests up to which the server still counts as idle, since some may be health checks. */
    private static final int MAX_IDLE_REQUESTS = 20;

    private final StoreEnvironment environment;
    private final LongSupplier userRequests;
    private final ScratchServerFactory serverFactory;
    private final CountDownLatch closing = new CountDownLatch(1);
    private @Nullable Thread thread;

    /**
     * Serves a scratch store on a Unix socket through the normal HTTP routes, but without metrics or authentication.
     */
    @FunctionalInterface
    interface ScratchServerFactory {
        HttpServer open(Store store, Path socket) throws IOException;
    }

    /**
     * Creates the warm-up.
     *
     * @param userRequests supplies the number of user requests served so far
     */
    WarmUp(StoreEnvironment environment, LongSupplier userRequests, ScratchServerFactory serverFactory) {
        this.environment = environment;
        this.userRequests = userRequests;
        this.serverFactory = serverFactory;
    }

    /**
     * Starts the warm-up in the background. Call only once.
     *
     * @param data a directory with a few megabytes of free space
     */
    synchronized void start(Path data) {
        thread = Thread.ofPlatform().name("kelp-warm-up").daemon().start(() -> {
            try {
                if (!closing.await(DELAY_MILLIS, TimeUnit.MILLISECONDS) && !isInUse()) run(data.resolve(DIRECTORY));
            } catch (IOException | RuntimeException e) {
                LOG.debug("warm-up failed; the first requests will be slower", e);
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
            }
        });
    }

    private void run(Path directory) throws IOException {
        Disk disk = environment.disk();
        // A killed process may have left the directory behind.
        disk.deleteTree(directory);
        disk.createPrivateDirectory(directory);
        try (Store store =
                Store.openUnlogged(StoreOptions.of(List.of(DataDirectoryOptions.of(directory))), environment)) {
            store.allocate(
                    new NewVolume(VOLUME, CollectionName.DEFAULT, ReplicaPlacement.SINGLE, Ttl.NONE, DiskType.HDD, 0));
            Volume volume = store.volume(VOLUME)
                    .orElseThrow(() -> new IOException("no space for a warm-up volume in " + directory));
            try {
                serve(store, directory);
            } finally {
                // Unmount explicitly, because closing the store would sync the volume.
                volume.unmount(false);
            }
        } finally {
            disk.deleteTree(directory);
        }
    }

    private void serve(Store store, Path directory) throws IOException {
        Path socket = directory.resolve("socket");
        try (HttpServer _ = serverFactory.open(store, socket);
                WarmUpClient client = new WarmUpClient(socket, VOLUME)) {
            client.send(1);
            // All connections are open, so unlink everything: no other client can connect, and nothing is left behind
            // however the process exits.
            environment.disk().deleteTree(directory);
            long start = environment.ticker().nanos();
            while (client.rounds() < ROUNDS
                    && closing.getCount() > 0
                    && !isInUse()
                    && environment.ticker().since(start).compareTo(MAX_DURATION) < 0) {
                client.send(ROUNDS_PER_CHECK);
            }
        }
    }

    private boolean isInUse() {
        return userRequests.getAsLong() > MAX_IDLE_REQUESTS;
    }

    /** Stops the warm-up and waits for it to finish. */
    @Override
    public void close() {
        closing.countDown();
        Thread running;
        synchronized (this) {
            running = thread;
        }
        if (running != null) Interrupts.join(running, CLOSE_TIMEOUT);
    }
}
