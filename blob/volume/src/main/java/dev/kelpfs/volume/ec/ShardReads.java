package dev.kelpfs.volume.ec;

import com.github.benmanes.caffeine.cache.Cache;
import dev.kelpfs.core.Caches;
import dev.kelpfs.core.ServerAddress;
import dev.kelpfs.core.ShardRatio;
import dev.kelpfs.core.Ticker;
import dev.kelpfs.core.VolumeId;
import dev.kelpfs.storage.ec.EcVolume;
import dev.kelpfs.storage.ec.ReedSolomon;
import dev.kelpfs.storage.ec.ShardBits;
import dev.kelpfs.storage.ec.ShardSource;
import dev.kelpfs.volume.ec.ShardCalls.ShardRange;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Reads byte ranges of shards. Tries the local disks first, then a server that holds the shard, and finally
 * reconstructs the range from other shards. Reconstruction starts as soon as enough shards have responded, so slow
 * servers do not delay it. If all of these fail, the shard locations are refreshed. Thread-safe; reads block.
 */
final class ShardReads {
    private static final Logger LOG = LoggerFactory.getLogger(ShardReads.class);

    /** How long to wait for a shard's holder before starting reconstruction from other shards. */
    private static final Duration HOLDER_TIMEOUT = Duration.ofMillis(150);

    private static final Duration READ_TIMEOUT = Duration.ofSeconds(10);

    /** Reads up to this length of a large record are of its header or its metadata. */
    private static final int MAX_METADATA_BYTES = 256;

    private static final long MIN_LARGE_RECORD_BYTES = 256 << 10;
    private static final int MAX_CACHED_READS = 20_000;

    /** Shards change only when they are repaired, and a read that finds corruption clears the cache. */
    private static final Duration CACHE_TTL = Duration.ofMinutes(10);

    /** The metadata of large records, without which each range read would take three shard reads instead of one. */
    private final Cache<ShardRange, byte[]> metadata;

    private final ShardCalls client;
    private final ShardLocations locations;
    private final Supplier<String> self;

    /**
     * Creates the reader.
     *
     * @param self supplies the {@code host:port} under which the masters list this server
     */
    ShardReads(ShardCalls client, ShardLocations locations, Supplier<String> self, Ticker ticker) {
        this.metadata = Caches.expiring(MAX_CACHED_READS, CACHE_TTL, ticker);
        this.client = client;
        this.locations = locations;
        this.self = self;
    }

    /**
     * Returns a source for a volume's shards.
     *
     * @param keyBits the key of the file being read; 0 for none
     * @param bodyBytes the length of that file's record body; 0 for none
     */
    ShardSource source(EcVolume volume, long keyBits, int bodyBytes) {
        return (shard, offset, target) -> {
            ShardRange range = shardRange(volume, shard, offset, target.remaining());
            if (bodyBytes < MIN_LARGE_RECORD_BYTES
                    || range.bytes() > MAX_METADATA_BYTES
                    || range.encodeEpochNanos() == 0) {
                read(volume, keyBits, range, target);
                return;
            }
            byte[] bytes = metadata.getIfPresent(range);
            if (bytes == null) {
                bytes = new byte[range.bytes()];
                read(volume, keyBits, range, ByteBuffer.wrap(bytes));
                metadata.put(range, bytes);
            }
            target.put(bytes);
        };
    }

    /** Returns a source that has only the metadata which {@link #source} has cached, and so never blocks. */
    ShardSource cachedMetadata(EcVolume volume) {
        return (shard, offset, target) -> {
            byte[] bytes = metadata.getIfPresent(shardRange(volume, shard, offset, target.remaining()));
            if (bytes == null) throw new IOException("the metadata is not cached");
            target.put(bytes);
        };
    }

    private void read(EcVolume volume, long keyBits, ShardRange range, ByteBuffer target) throws IOException {
        int start = target.position();
        try {
            if (volume.readShard(range.shard(), range.offset(), target)) return;
        } catch (IOException e) {
            LOG.warn(
                    "failed to read local shard {} of volume {}; falling back to other servers: {}",
                    range.shard(),
                    volume.id(),
                    e.getMessage());
            target.position(start);
        }
        target.put(fetch(volume, keyBits, range));
    }

    /** Drops the cached metadata, some of which may be corrupt. */
    void forgetMetadata() {
        metadata.invalidateAll();
    }

    /** Returns the {@code host:port} of another server that holds a shard, if one is known. Never blocks. */
    Optional<String> cachedHolder(VolumeId volume, int shard) {
        String own = self.get();
        for (ServerAddress server : locations.cachedHolders(volume).getOrDefault(shard, List.of())) {
            if (!server.http().equals(own)) return Optional.of(server.http());
        }
        return Optional.empty();
    }

    /**
     * Like {@link #source}, but never reads the given shards, neither directly nor to reconstruct another.
     *
     * @param excludedBits bit mask of the shards not to use
     */
    ShardSource without(EcVolume volume, long keyBits, int excludedBits) {
        ShardSource stored = stored(volume);
        ShardSource reconstructed = reconstructed(volume, keyBits, excludedBits);
        return (shard, offset, target) -> {
            int start = target.position();
            try {
                if (!ShardBits.has(excludedBits, shard)) {
                    stored.read(shard, offset, target);
                    return;
                }
            } catch (IOException e) {
                LOG.debug("volume {}: reconstructing shard {}: {}", volume.id(), shard, e.getMessage());
                target.position(start);
            }
            reconstructed.read(shard, offset, target);
        };
    }

    /** Like {@link #source}, but without reconstruction, so that corrupt and lost shards are detected. */
    ShardSource stored(EcVolume volume) {
        return (shard, offset, target) -> {
            if (volume.readShard(shard, offset, target)) return;
            List<ServerAddress> holders = others(locations.holders(volume.id())).getOrDefault(shard, List.of());
            target.put(readFrom(holders, shardRange(volume, shard, offset, target.remaining()), 0));
        };
    }

    /**
     * Like {@link #source}, but always reconstructs from the other shards.
     *
     * @param excludedBits bit mask of the shards not to use
     */
    ShardSource reconstructed(EcVolume volume, long keyBits, int excludedBits) {
        return (shard, offset, target) -> {
            Map<Integer, List<ServerAddress>> holders = others(locations.holders(volume.id()));
            target.put(rebuild(
                    volume, keyBits, shardRange(volume, shard, offset, target.remaining()), holders, excludedBits));
        };
    }

    private static ShardRange shardRange(EcVolume volume, int shard, long offset, int bytes) {
        return new ShardRange(
                volume.id(), shard, offset, bytes, volume.parameters().encodeEpochNanos());
    }

    private byte[] fetch(EcVolume volume, long keyBits, ShardRange range) throws IOException {
        Map<Integer, List<ServerAddress>> known = locations.holders(volume.id());
        try {
            return fetch(volume, keyBits, range, others(known));
        } catch (DeletedElsewhereException e) {
            throw e;
        } catch (IOException e) {
            LOG.info("volume {}: {}; refreshing its shard locations", volume.id(), e.getMessage());
            return fetch(volume, keyBits, range, others(locations.refreshedHolders(volume.id(), known)));
        }
    }

    private byte[] fetch(EcVolume volume, long keyBits, ShardRange range, Map<Integer, List<ServerAddress>> holders)
            throws IOException {
        try (ParallelCalls<byte[]> calls = new ParallelCalls<>()) {
            List<ServerAddress> direct = holders.getOrDefault(range.shard(), List.of());
            boolean succeeded = false;
            if (!direct.isEmpty()) {
                calls.start(() -> readFrom(direct, range, keyBits));
                succeeded = calls.await(1, HOLDER_TIMEOUT);
                // Refresh the locations, so that if the shard has moved, only the first reads need reconstruction.
                if (!succeeded) locations.suspect(volume.id());
            }
            if (!succeeded) {
                calls.start(() -> rebuild(volume, keyBits, range, holders, 0));
                succeeded = calls.await(1, READ_TIMEOUT);
            }
            if (succeeded) return calls.responses().getFirst();
            throw new IOException(
                    "cannot read shard " + range.shard() + " at offset " + range.offset() + ": " + calls.failures());
        }
    }

    /** Tries the servers in order and returns the first successful read. */
    private byte[] readFrom(List<ServerAddress> servers, ShardRange range, long keyBits) throws IOException {
        IOException last = new IOException("no other server has shard " + range.shard());
        for (ServerAddress server : servers) {
            try {
                return client.read(server, range, keyBits, READ_TIMEOUT);
            } catch (DeletedElsewhereException e) {
                throw e;
            } catch (IOException e) {
                last = e;
            }
        }
        throw last;
    }

    private record Piece(int shard, byte[] bytes) {}

    private byte[] rebuild(
            EcVolume volume,
            long keyBits,
            ShardRange range,
            Map<Integer, List<ServerAddress>> holders,
            int excludedBits)
            throws IOException {
        ShardRatio ratio = volume.parameters().ratio();
        try (ParallelCalls<Piece> calls = new ParallelCalls<>()) {
            for (int number = 0; number < ratio.total(); number++) {
                if (number == range.shard() || ShardBits.has(excludedBits, number)) continue;
                int shard = number;
                ShardRange siblingRange =
                        new ShardRange(range.volume(), shard, range.offset(), range.bytes(), range.encodeEpochNanos());
                if (ShardBits.has(volume.shardBits(), shard))
                    calls.start(() -> new Piece(shard, readLocal(volume, siblingRange)));
                else if (holders.containsKey(shard))
                    calls.start(() -> new Piece(shard, readFrom(holders.get(shard), siblingRange, keyBits)));
            }
            if (!calls.await(ratio.data(), READ_TIMEOUT)) {
                throw new IOException("reconstruction needs " + ratio.data() + " shards, but only "
                        + calls.responses().size() + " could be read; " + calls.failures());
            }
            return compute(ratio, range, calls.responses().subList(0, ratio.data()));
        }
    }

    private static byte[] readLocal(EcVolume volume, ShardRange range) throws IOException {
        ByteBuffer bytes = ByteBuffer.allocate(range.bytes());
        if (!volume.readShard(range.shard(), range.offset(), bytes))
            throw new IOException("shard " + range.shard() + " was unmounted");
        return bytes.array();
    }

    private static byte[] compute(ShardRatio ratio, ShardRange range, List<Piece> pieces) {
        List<Piece> sorted = new ArrayList<>(pieces);
        sorted.sort(Comparator.comparingInt(Piece::shard));
        byte[][] from = sorted.stream().map(Piece::bytes).toArray(byte[][]::new);
        byte[] computed = new byte[range.bytes()];
        ReedSolomon.of(ratio)
                .compute(
                        ShardBits.of(sorted.stream().map(Piece::shard).toList()),
                        from,
                        1 << range.shard(),
                        new byte[][] {computed},
                        range.bytes());
        return computed;
    }

    /** Returns the shard holders excluding this server, whose disks have already been tried. */
    private Map<Integer, List<ServerAddress>> others(Map<Integer, List<ServerAddress>> holders) {
        String own = self.get();
        Map<Integer, List<ServerAddress>> others = new HashMap<>();
        holders.forEach((shard, servers) -> {
            List<ServerAddress> remaining = servers.stream()
                    .filter(server -> !server.http().equals(own))
                    .toList();
            if (!remaining.isEmpty()) others.put(shard, remaining);
        });
        return others;
    }
}
