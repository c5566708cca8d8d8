package dev.kelpfs.filer;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.google.protobuf.InvalidProtocolBufferException;
import dev.kelpfs.chunks.ChunkReader;
import dev.kelpfs.chunks.EntryContent;
import dev.kelpfs.core.Interrupts;
import dev.kelpfs.namespace.Namespace;
import dev.kelpfs.namespace.changelog.ChangeLog;
import dev.kelpfs.namespace.rules.PathRules;
import dev.kelpfs.wire.filer.Entry;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Loads the path rules from their file and reloads them on every change, before the change is acknowledged. Until the
 * rules have been read successfully after startup, the filer rejects writes, because a rule might forbid them.
 */
final class PathRulesFile implements Supplier<PathRules>, AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(PathRulesFile.class);
    private static final int MAX_BYTES = 8 << 20;
    /** How long startup waits for the volume servers that hold the rules file. */
    private static final Duration STARTUP_TIMEOUT = Duration.ofSeconds(5);

    private static final Duration RETRY_INTERVAL = Duration.ofSeconds(2);

    private final CountDownLatch firstAttempt = new CountDownLatch(1);
    private volatile Optional<PathRules> loaded = Optional.empty();
    /** Whether the filer has started serving requests. No rules are needed before that point. */
    private volatile boolean isServing;

    private Thread thread = Thread.ofVirtual().unstarted(() -> {});

    @Override
    public PathRules get() {
        return loaded.orElseGet(() -> isServing ? PathRules.readOnly() : PathRules.NONE);
    }

    /** Loads the rules file now and after every change. If the initial read fails, it is retried in the background. */
    void follow(Namespace namespace, ChangeLog log, ChunkReader chunks) {
        log.watch(PathRules.FILE.parent(), () -> load(namespace, chunks));
        thread = Thread.ofVirtual().name("kelp-filer-rules").start(() -> loadFirst(namespace, log, chunks));
        try {
            if (!firstAttempt.await(STARTUP_TIMEOUT.toMillis(), TimeUnit.MILLISECONDS)) {
                LOG.warn("{} is still loading; writes are rejected until it is loaded", PathRules.FILE);
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
        isServing = true;
    }

    private void loadFirst(Namespace namespace, ChangeLog log, ChunkReader chunks) {
        try {
            // A replica may be behind, but the watcher runs again as it catches up.
            while (!log.assumingCurrent(() -> load(namespace, chunks))) {
                firstAttempt.countDown();
                Thread.sleep(RETRY_INTERVAL);
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        } finally {
            firstAttempt.countDown();
        }
    }

    /**
     * Loads the rules.
     *
     * @return false if the file could not be read and a retry may succeed
     */
    private synchronized boolean load(Namespace namespace, ChunkReader chunks) {
        String consequence = loaded.isPresent() ? "keeping the previous rules" : "rejecting writes until it is loaded";
        try {
            Optional<Entry> file = namespace.find(PathRules.FILE);
            loaded = Optional.of(file.isEmpty() ? PathRules.NONE : PathRules.parse(text(file.get(), chunks)));
            return true;
        } catch (InvalidProtocolBufferException e) {
            LOG.error("{} is invalid, {}; replace or delete it: {}", PathRules.FILE, consequence, e.getMessage());
            return true;
        } catch (IOException e) {
            if (!Thread.currentThread().isInterrupted()) {
                LOG.error("cannot read {}, {}: {}", PathRules.FILE, consequence, e.getMessage());
            }
            return false;
        }
    }

    private static String text(Entry file, ChunkReader chunks) throws IOException {
        if (!file.getContent().isEmpty()) return file.getContent().toStringUtf8();
        long bytes = EntryContent.size(file);
        if (bytes > MAX_BYTES) throw new IOException("file too large: " + bytes + " bytes, the limit is " + MAX_BYTES);
        try (InputStream in = chunks.open(file.getChunksList(), 0, bytes)) {
            return new String(in.readAllBytes(), UTF_8);
        }
    }

    @Override
    public void close() {
        Interrupts.stop(thread);
    }
}
