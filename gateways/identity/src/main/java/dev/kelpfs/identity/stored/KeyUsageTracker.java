package dev.kelpfs.identity.stored;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import com.google.protobuf.ByteString;
import com.google.protobuf.InvalidProtocolBufferException;
import com.google.protobuf.util.JsonFormat;
import dev.kelpfs.core.Interrupts;
import dev.kelpfs.core.PeriodicTask;
import dev.kelpfs.core.Ticker;
import dev.kelpfs.entry.EntryPath;
import dev.kelpfs.entry.NameRange;
import dev.kelpfs.entry.NewEntries;
import dev.kelpfs.filesystem.FileTree;
import dev.kelpfs.wire.filer.Entry;
import dev.kelpfs.wire.kelp.IamKeyUses;
import java.io.Closeable;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Tracks when each access key was last used, to the minute, so that operators can check before deleting a key. Each
 * gateway writes its own file once a minute if anything has changed. Thread-safe.
 *
 * <p>Source: docs/protocol/s3.md, Identities.
 */
public final class KeyUsageTracker {
    private static final Logger LOG = LoggerFactory.getLogger(KeyUsageTracker.class);
    /**
     * Directory for the usage files. It is outside {@code /etc/iam}, where any change makes the gateways reload all
     * identities.
     */
    private static final EntryPath DIRECTORY = EntryPath.parse("/etc/s3/key-uses");

    private static final Duration FLUSH_INTERVAL = Duration.ofMinutes(1);
    private static final Duration FINAL_FLUSH_TIMEOUT = Duration.ofSeconds(2);
    private static final int MAX_KEYS = 20_000;
    private static final int FILE_MODE = 0600;

    private final FileTree files;
    private final InstantSource clock;
    /** Last use of each key, in epoch seconds. */
    private final Map<String, Long> uses = new ConcurrentHashMap<>();

    private volatile boolean isChanged;

    @GuardedBy("this")
    private boolean hasReadOwn;

    KeyUsageTracker(FileTree files, InstantSource clock) {
        this.files = files;
        this.clock = clock;
    }

    /** Records a use of a key. Costs only a map lookup if the key was used within the last minute. */
    public void recordUse(String accessKeyId) {
        long now = clock.instant().getEpochSecond();
        Long before = uses.get(accessKeyId);
        if (before != null && now - before < FLUSH_INTERVAL.toSeconds()) return;
        if (before == null && uses.size() >= MAX_KEYS) return;
        uses.put(accessKeyId, now);
        isChanged = true;
    }

    /** Returns when a key was last used on any gateway, or empty if it never was. */
    public Optional<Instant> lastUsed(String accessKeyId) throws IOException {
        List<Long> found = new ArrayList<>();
        if (uses.containsKey(accessKeyId)) found.add(uses.get(accessKeyId));
        List<Entry> gatewayFiles = new ArrayList<>();
        files.list(DIRECTORY, NameRange.ALL, gatewayFiles::add);
        for (Entry file : gatewayFiles) {
            Long stored = read(files.text(file)).getSecondsMap().get(accessKeyId);
            if (stored != null) found.add(stored);
        }
        return found.stream().max(Long::compare).map(Instant::ofEpochSecond);
    }

    private static IamKeyUses read(String json) {
        IamKeyUses.Builder all = IamKeyUses.newBuilder();
        try {
            JsonFormat.parser().ignoringUnknownFields().merge(json, all);
        } catch (InvalidProtocolBufferException e) {
            LOG.warn("ignoring an invalid file in {}: {}", DIRECTORY, e.getMessage());
        }
        return all.build();
    }

    /**
     * Starts persisting usage once a minute until the returned handle is closed.
     *
     * @param gateway this gateway's unique name
     */
    public Closeable startFlushing(String gateway, Ticker ticker) {
        EntryPath file = DIRECTORY.child(gateway.replace('/', '_') + RecordKind.SUFFIX);
        PeriodicTask writer = new PeriodicTask(
                        "saving access key usage",
                        Thread.ofVirtual().name("kelp-key-uses").factory(),
                        ticker,
                        FLUSH_INTERVAL,
                        () -> write(file))
                .start();
        return () -> {
            writer.close();
            Thread lastUsed = Thread.ofVirtual().name("kelp-key-uses").start(() -> writeLast(file));
            Interrupts.join(lastUsed, FINAL_FLUSH_TIMEOUT);
        };
    }

    private void writeLast(EntryPath path) {
        try {
            write(path);
        } catch (IOException e) {
            LOG.warn("failed to save the last minute of access key usage: {}", e.getMessage());
        }
    }

    /** Merges in the usage that this gateway saved before it restarted. */
    @GuardedBy("this")
    private void readOwn(EntryPath path) throws IOException {
        if (hasReadOwn) return;
        Optional<Entry> old = files.find(path);
        if (old.isPresent()) {
            read(files.text(old.get())).getSecondsMap().forEach((key, time) -> uses.merge(key, time, Math::max));
        }
        hasReadOwn = true;
    }

    private synchronized void write(EntryPath path) throws IOException {
        if (!isChanged) return;
        isChanged = false;
        try {
            readOwn(path);
            ByteString content = ByteString.copyFromUtf8(JsonFormat.printer()
                    .omittingInsignificantWhitespace()
                    .print(IamKeyUses.newBuilder().putAllSeconds(uses)));
            Entry.Builder file = NewEntries.inline(content, FILE_MODE, clock.instant());
            file.getAttributesBuilder().setMime("application/json");
            files.change(List.of(path), changes -> {
                changes.put(path, file.build());
                return path;
            });
        } catch (IOException | RuntimeException e) {
            isChanged = true;
            throw e;
        }
    }
}
