package dev.kelpfs.volume.ec;

import dev.kelpfs.core.ReplicaPlacement;
import dev.kelpfs.core.Ticker;
import dev.kelpfs.storage.IncomingVolume;
import dev.kelpfs.storage.ReceiveResult;
import dev.kelpfs.storage.Store;
import dev.kelpfs.storage.ec.CompactDecoder;
import dev.kelpfs.storage.ec.EcVolume;
import dev.kelpfs.storage.index.IndexRow;
import dev.kelpfs.storage.throttle.ByteRateLimiter;
import dev.kelpfs.storage.throttle.Sleeper;
import dev.kelpfs.storage.throttle.WorkCancelledException;
import dev.kelpfs.storage.volume.Volume;
import dev.kelpfs.wire.kelp.DecodeRequest;
import java.io.IOException;
import java.util.function.BooleanSupplier;

/**
 * Creates a regular replica of an erasure-coded volume on this server, with only the live files. The replica is staged
 * like a copy from another server, so a crash leaves either none or a verified one. Thread-safe.
 *
 * <p>Source: docs/protocol/erasure-coding.md, Vacuum.
 *
 * @param bytesPerSecond the default rate limit; 0 for none
 */
record ReplicaDecoding(Store store, ShardReads reads, LocalCopies local, Ticker ticker, long bytesPerSecond) {
    /**
     * Decodes and mounts the replica; blocks on disk I/O.
     *
     * @throws IOException if the replica exists, there is no space, the shards are unreadable or corrupt, or on cancellation
     */
    void run(EcVolume volume, DecodeRequest request, BooleanSupplier cancelled) throws IOException {
        long limit = request.getBytesPerSecond() > 0 ? request.getBytesPerSecond() : bytesPerSecond;
        ByteRateLimiter.Checkpoint isWanted = () -> {
            if (cancelled.getAsBoolean()) throw new WorkCancelledException();
        };
        CompactDecoder decoder = store.shards()
                .compactDecoder(
                        volume,
                        reads.source(volume, 0, 0),
                        new ByteRateLimiter(limit, ticker, Sleeper.sleeping(), isWanted));
        try (IncomingVolume incoming = reserve(volume)) {
            decoder.write(incoming.files(), ReplicaPlacement.parse(request.getMinReplication()));
            Volume staged = incoming.open();
            try {
                decoder.verify(staged);
                local.withoutDeletions(() -> {
                    if (cancelled.getAsBoolean()) throw new WorkCancelledException();
                    if (store.shards().volume(volume.id()).orElse(null) != volume)
                        throw new IOException(
                                "the shards of volume " + volume.id() + " were removed during the decode");
                    decoder.replayDeletions(staged);
                    staged.unmount(true);
                    store.accept(incoming);
                });
            } finally {
                staged.unmount(false);
            }
        }
    }

    private IncomingVolume reserve(EcVolume volume) throws IOException {
        EcVolume.Live live = volume.live();
        if (store.volume(volume.id()).isPresent())
            throw new IOException("this server already has a replica of volume " + volume.id());
        return switch (store.receiveDecoded(volume, live.bytes() + live.files() * IndexRow.BYTES)) {
            case ReceiveResult.Receiving(var incoming) -> incoming;
            case ReceiveResult.Conflict(var reason) -> throw new IOException(reason);
            case ReceiveResult.NoSpace(var detail) -> throw new IOException(detail);
        };
    }
}
