package dev.kelpfs.filer.rpc;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import dev.kelpfs.core.Ticker;
import dev.kelpfs.wire.filer.MountInfo;
import dev.kelpfs.wire.filer.MountListResponse;
import dev.kelpfs.wire.filer.MountRegisterRequest;
import java.time.Duration;
import java.util.Comparator;
import java.util.HashMap;
import java.util.Map;

/** A registry of mount clients that can serve data to peers. Each client re-registers periodically. Thread-safe. */
final class MountRegistry {
    private static final int DEFAULT_TTL_SECONDS = 60;
    private static final int MAX_TTL_SECONDS = 3600;
    private static final int MAX_MOUNTS = 10_000;

    private record Mount(MountInfo info, long sinceNanos, Duration ttl) {}

    private final Ticker ticker;
    /** Mounts by address. */
    @GuardedBy("this")
    private final Map<String, Mount> mounts = new HashMap<>();

    MountRegistry(Ticker ticker) {
        this.ticker = ticker;
    }

    synchronized void register(MountRegisterRequest request, long nowNanos) {
        removeExpired();
        if (request.getPeerAddr().isEmpty()
                || (mounts.size() >= MAX_MOUNTS && !mounts.containsKey(request.getPeerAddr()))) return;
        int seconds =
                request.getTtlSeconds() <= 0 ? DEFAULT_TTL_SECONDS : Math.min(request.getTtlSeconds(), MAX_TTL_SECONDS);
        MountInfo info = MountInfo.newBuilder()
                .setPeerAddr(request.getPeerAddr())
                .setRack(request.getRack())
                .setDataCenter(request.getDataCenter())
                .setLastSeenNs(nowNanos)
                .build();
        mounts.put(request.getPeerAddr(), new Mount(info, ticker.nanos(), Duration.ofSeconds(seconds)));
    }

    synchronized MountListResponse all() {
        removeExpired();
        MountListResponse.Builder all = MountListResponse.newBuilder();
        mounts.values().stream()
                .map(Mount::info)
                .sorted(Comparator.comparing(MountInfo::getPeerAddr))
                .forEach(all::addMounts);
        return all.build();
    }

    @GuardedBy("this")
    private void removeExpired() {
        mounts.values().removeIf(mount -> ticker.since(mount.sinceNanos).compareTo(mount.ttl) > 0);
    }
}
