package dev.kelpfs.volume.ec;

import com.github.benmanes.caffeine.cache.Cache;
import com.google.errorprone.annotations.concurrent.GuardedBy;
import dev.kelpfs.core.Caches;
import dev.kelpfs.core.ServerAddress;
import dev.kelpfs.core.Ticker;
import dev.kelpfs.core.VolumeId;
import dev.kelpfs.storage.ec.EcStore;
import dev.kelpfs.storage.ec.EcVolume;
import dev.kelpfs.storage.ec.ShardCheck;
import dev.kelpfs.storage.ec.ShardCheck.CorruptBlock;
import dev.kelpfs.storage.ec.ShardSource;
import dev.kelpfs.storage.needle.CorruptRecordException;
import dev.kelpfs.storage.throttle.ByteRateLimiter;
import dev.kelpfs.storage.throttle.Sleeper;
import dev.kelpfs.storage.throttle.WorkCancelledException;
import dev.kelpfs.storage.volume.FoundNeedle;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Detects corrupt shard blocks by checksum and reconstructs them from other shards, on request or after a read finds a
 * corrupt record. Thread-safe.
 */
final class ShardHealing {
    private static final Logger LOG = LoggerFactory.getLogger(ShardHealing.class);
    private static final int WINDOW_BYTES = 1 << 20;
    /** Minimum time between checks of a volume, because many reads may hit the same corruption. */
    private static final Duration MIN_CHECK_INTERVAL = Duration.ofSeconds(5);
    /** The delay after a check is at least this multiple of the check's duration. */
    private static final int BACKOFF_FACTOR = 10;

    /** How long reads of a record fail immediately after a search for its corrupt shards has failed. */
    private static final Duration UNRECOVERABLE_TTL = Duration.ofSeconds(30);

    private static final int MAX_UNRECOVERABLE = 10_000;

    private final Cache<FoundNeedle.Location, CorruptRecordException> unrecoverable;
    private final EcStore store;
    private final ShardReads reads;
    private final ShardCalls calls;
    private final ShardLocations locations;
    private final Supplier<String> self;
    private final Ticker ticker;
    private final long bytesPerSecond;

    /**
     * For each volume, a bit mask of the shards in which reads have found corruption since the last check began. A
     * volume has an entry while a thread is checking it.
     */
    @GuardedBy("suspects")
    private final Map<VolumeId, Integer> suspects = new HashMap<>();

    /**
     * Creates the healer.
     *
     * @param bytesPerSecond the read rate limit for checks; 0 for none
     */
    ShardHealing(
            EcStore store,
            ShardReads reads,
            ShardCalls calls,
            ShardLocations locations,
            Supplier<String> self,
            Ticker ticker,
            long bytesPerSecond) {
        this.store = store;
        this.reads = reads;
        this.calls = calls;
        this.locations = locations;
        this.self = self;
        this.ticker = ticker;
        this.bytesPerSecond = bytesPerSecond;
        this.unrecoverable = Caches.expiring(MAX_UNRECOVERABLE, UNRECOVERABLE_TTL, ticker);
    }

    /** Records that no combination of shards yields a valid record. */
    void markUnrecoverable(FoundNeedle.Location record, CorruptRecordException failure) {
        unrecoverable.put(record, failure);
    }

    /** Throws if the record was recently found unrecoverable, so that retrying clients do not repeat the costly search. */
    void requireRecoverable(FoundNeedle.Location record) throws CorruptRecordException {
        CorruptRecordException last = unrecoverable.getIfPresent(record);
        if (last != null)
            throw new CorruptRecordException(last.file(), last.offset(), "reconstruction failed recently");
    }

    /**
     * The result of repairing the local shards.
     *
     * @param brokenBits bit mask of the shards that are still corrupt
     * @param details descriptions of the corruption and repairs
     */
    record Result(int brokenBits, List<String> details) {
        Result {
            details = List.copyOf(details);
        }
    }

    /** Verifies all local shards of a volume and repairs corrupt blocks. */
    Result run(EcVolume volume, BooleanSupplier cancelled) throws IOException {
        ShardCheck check = store.check(volume);
        ShardCheck.Result found = check.run(new ByteRateLimiter(bytesPerSecond, ticker, Sleeper.sleeping(), () -> {
            if (cancelled.getAsBoolean()) throw new WorkCancelledException();
        }));
        List<String> details = new ArrayList<>();
        if (found.unknownBits() != 0)
            details.add("shards " + ShardCalls.text(found.unknownBits()) + " have no checksums and cannot be verified");
        int broken = 0;
        for (CorruptBlock block : found.corrupt()) {
            String description = "shard " + block.shard() + " was corrupt between offsets " + block.offset() + " and "
                    + (block.offset() + block.bytes());
            boolean restored = restore(volume, check, block);
            if (!restored) broken |= 1 << block.shard();
            details.add(description
                    + (restored
                            ? " and has been repaired"
                            : " and cannot currently be reconstructed from other shards"));
            LOG.warn("Volume {}: {}", volume.id(), details.getLast());
        }
        return new Result(broken, details);
    }

    /**
     * Reconstructs a corrupt block. Other shards may be corrupt too, so different shard combinations are tried until
     * the checksum matches.
     */
    private boolean restore(EcVolume volume, ShardCheck check, CorruptBlock block) throws IOException {
        ByteBuffer content = ByteBuffer.allocate(block.bytes());
        for (int excluded = -1; excluded < volume.parameters().ratio().total(); excluded++) {
            if (excluded == block.shard()) continue;
            ShardSource others = reads.reconstructed(volume, 0, excluded < 0 ? 0 : 1 << excluded);
            try {
                for (int at = 0; at < block.bytes(); at += WINDOW_BYTES) {
                    int bytes = Math.min(WINDOW_BYTES, block.bytes() - at);
                    others.read(block.shard(), block.offset() + at, content.slice(at, bytes));
                }
            } catch (IOException e) {
                LOG.debug("volume {}: {}", volume.id(), e.getMessage());
                return false;
            }
            if (check.replace(block, content.duplicate())) return true;
        }
        return false;
    }

    /**
     * Asynchronously checks shards that may be corrupt, including those on other servers.
     *
     * @param shards a non-empty bit mask
     */
    void suspect(EcVolume volume, int shards) {
        synchronized (suspects) {
            Integer others = suspects.get(volume.id());
            suspects.put(volume.id(), shards | (others == null ? 0 : others));
            if (others != null) return;
        }
        Thread.ofVirtual().name("kelp-heal-" + volume.id()).start(() -> checkSuspects(volume));
    }

    private void checkSuspects(EcVolume volume) {
        try {
            for (int shards = takeSuspects(volume.id()); shards != 0; shards = takeSuspects(volume.id())) {
                long startNanos = ticker.nanos();
                check(volume, shards);
                // Every read rediscovers unrepairable corruption, so back off to leave the disks time for other work.
                Duration backoff = Duration.ofNanos(ticker.since(startNanos).toNanos() * BACKOFF_FACTOR);
                ticker.sleep(backoff.compareTo(MIN_CHECK_INTERVAL) > 0 ? backoff : MIN_CHECK_INTERVAL);
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    /**
     * Returns and clears the mask of shards to check next. If the mask is empty, the volume's entry is removed so that
     * the next corrupt read starts a new thread.
     */
    private int takeSuspects(VolumeId volume) {
        synchronized (suspects) {
            int shards = suspects.getOrDefault(volume, 0);
            if (shards == 0) suspects.remove(volume);
            else suspects.put(volume, 0);
            return shards;
        }
    }

    private void check(EcVolume volume, int shards) {
        try {
            if ((volume.shardBits() & shards) != 0) run(volume, () -> false);
            Set<ServerAddress> holders = new LinkedHashSet<>();
            locations.holders(volume.id()).forEach((shard, servers) -> {
                if ((shards & 1 << shard) != 0) holders.addAll(servers);
            });
            for (ServerAddress holder : holders) {
                if (!holder.http().equals(self.get())) calls.compareWithChecksums(holder, volume.id());
            }
        } catch (IOException | RuntimeException e) {
            LOG.warn("Failed to repair a corrupt shard of volume {}: {}", volume.id(), e.getMessage());
        }
    }
}
