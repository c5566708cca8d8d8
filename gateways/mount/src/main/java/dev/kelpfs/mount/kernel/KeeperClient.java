package dev.kelpfs.mount.kernel;

import dev.kelpfs.core.Ticker;
import dev.kelpfs.mount.kernel.DescriptorSocket.Message;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.OptionalInt;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** One mount's link to a {@link ConnectionKeeper}. Thread-safe. */
public final class KeeperClient {
    private static final Logger LOG = LoggerFactory.getLogger(KeeperClient.class);
    private static final Duration RETRY_INTERVAL = Duration.ofMillis(200);
    private static final Duration TIMEOUT = Duration.ofSeconds(60);

    private final Path socket;
    private final String directory;
    private final Ticker ticker;

    /**
     * Creates the link without connecting.
     *
     * @param directory the absolute path of the mount point
     */
    public KeeperClient(Path socket, String directory, Ticker ticker) {
        this.socket = socket;
        this.directory = directory;
        this.ticker = ticker;
    }

    /**
     * Returns the connection of a previous mount process, or empty if the keeper holds none.
     *
     * @throws IOException if no keeper responds within a minute
     */
    public OptionalInt take() throws IOException, InterruptedException {
        long startNanos = ticker.nanos();
        while (true) {
            try (DescriptorSocket keeper = DescriptorSocket.connect(socket)) {
                keeper.send(new Message(directory, DescriptorSocket.NONE));
                int device = keeper.receive().descriptor();
                return device == DescriptorSocket.NONE ? OptionalInt.empty() : OptionalInt.of(device);
            } catch (IOException e) {
                if (ticker.since(startNanos).compareTo(TIMEOUT) > 0)
                    throw new IOException("no weed mount.keeper responds: " + e.getMessage(), e);
            }
            ticker.sleep(RETRY_INTERVAL);
        }
    }

    /** Gives a connection to the keeper, and to each of its successors for as long as this process runs. */
    void deposit(int device) throws InterruptedException {
        CountDownLatch kept = new CountDownLatch(1);
        Thread.ofPlatform().name("mount-keeper-link").daemon().start(() -> {
            try {
                while (true) {
                    depositUntilDisconnected(device, kept);
                    ticker.sleep(RETRY_INTERVAL);
                }
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
            }
        });
        if (!kept.await(TIMEOUT.toSeconds(), TimeUnit.SECONDS)) LOG.warn("no keeper holds {} yet", directory);
    }

    private void depositUntilDisconnected(int device, CountDownLatch kept) {
        try (DescriptorSocket keeper = DescriptorSocket.connect(socket)) {
            keeper.send(new Message(directory, device));
            keeper.receive();
            kept.countDown();
            keeper.receive();
        } catch (IOException e) {
            LOG.debug("the keeper is unavailable: {}", e.getMessage());
        }
    }
}
