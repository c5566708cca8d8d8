package dev.kelpfs.filesystem;

import dev.kelpfs.entry.EntryPath;
import dev.kelpfs.filerclient.ChangeStream;
import dev.kelpfs.filerclient.FilerClient;
import dev.kelpfs.filerclient.FilerException;
import dev.kelpfs.wire.filer.SubscribeMetadataRequest;
import dev.kelpfs.wire.filer.SubscribeMetadataResponse;
import java.time.Duration;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Runs an action whenever entries change in a directory of a remote filer. The action also runs after a reconnect,
 * because changes may have been missed.
 */
final class DirectoryWatch implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(DirectoryWatch.class);
    private static final Duration RETRY_INTERVAL = Duration.ofSeconds(1);

    private final FilerClient filer;
    private final EntryPath directory;
    private final Runnable action;
    private final Thread thread;
    private @Nullable ChangeStream stream;
    private boolean closed;

    private DirectoryWatch(FilerClient filer, EntryPath directory, Runnable action) {
        this.filer = filer;
        this.directory = directory;
        this.action = action;
        this.thread = Thread.ofVirtual().name("kelp-s3-watch").unstarted(this::run);
    }

    static DirectoryWatch start(FilerClient filer, EntryPath directory, Runnable action) {
        DirectoryWatch watch = new DirectoryWatch(filer, directory, action);
        watch.thread.start();
        return watch;
    }

    private void run() {
        boolean isDisconnected = false;
        while (!Thread.currentThread().isInterrupted()) {
            try {
                ChangeStream changes = open(filer.latestChangeNanos());
                // Run the action once to pick up changes made before the subscription started.
                action.run();
                isDisconnected = false;
                for (Optional<SubscribeMetadataResponse> next = changes.next();
                        next.isPresent();
                        next = changes.next()) {
                    if (isInDirectory(next.get())) action.run();
                }
            } catch (FilerException e) {
                if (isClosed()) return;
                if (!isDisconnected)
                    LOG.warn("cannot watch {} until the filer responds: {}", directory, e.getMessage());
                isDisconnected = true;
            }
            if (isClosed() || !pause()) return;
        }
    }

    /**
     * Returns whether the event affects a direct child of the watched directory. The filer also sends events for
     * subdirectories.
     */
    private boolean isInDirectory(SubscribeMetadataResponse event) {
        return event.getDirectory().equals(directory.toString())
                || event.getEventNotification().getNewParentPath().equals(directory.toString());
    }

    private synchronized ChangeStream open(long sinceNanos) {
        ChangeStream opened = filer.follow(SubscribeMetadataRequest.newBuilder()
                .setClientName("s3")
                .setPathPrefix(directory + "/")
                .setSinceNs(sinceNanos)
                .build());
        stream = opened;
        if (closed) opened.close();
        return opened;
    }

    private synchronized boolean isClosed() {
        return closed;
    }

    private static boolean pause() {
        try {
            Thread.sleep(RETRY_INTERVAL);
            return true;
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return false;
        }
    }

    @Override
    public synchronized void close() {
        closed = true;
        Optional.ofNullable(stream).ifPresent(ChangeStream::close);
        thread.interrupt();
    }
}
