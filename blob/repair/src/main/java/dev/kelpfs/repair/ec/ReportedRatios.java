package dev.kelpfs.repair.ec;

import dev.kelpfs.core.ServerAddress;
import dev.kelpfs.core.ShardRatio;
import dev.kelpfs.core.VolumeId;
import dev.kelpfs.repair.cluster.ShardRatios;
import dev.kelpfs.repair.step.StepFailedException;
import dev.kelpfs.rpc.RpcChannels;
import dev.kelpfs.wire.kelp.EncodedVolume;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Shard ratios as reported by volume servers. Ratios never change, so they are cached. Thread-safe. */
public final class ReportedRatios implements ShardRatios {
    private static final Logger LOG = LoggerFactory.getLogger(ReportedRatios.class);
    /** Maximum cache size; the cache is cleared when full. */
    private static final int MAX_CACHED = 1_000_000;

    private record Key(VolumeId volume, long encodeEpochNanos) {}

    private final EncodingCalls calls;
    private final Map<Key, ShardRatio> known = new ConcurrentHashMap<>();

    public ReportedRatios(RpcChannels channels) {
        this.calls = new EncodingCalls(channels);
    }

    /**
     * Returns the shard ratios, blocking while it queries servers for uncached ones. Each server is queried at most
     * once, with a timeout of a few seconds.
     */
    @Override
    public Map<VolumeId, ShardRatio> of(Collection<Run> runs) {
        if (known.size() > MAX_CACHED) known.clear();
        Map<VolumeId, ShardRatio> ratios = new HashMap<>();
        Set<ServerAddress> queried = new HashSet<>();
        for (Run run : runs) {
            Key key = new Key(run.volume(), run.encodeEpochNanos());
            for (ServerAddress holder : run.holders()) {
                if (known.containsKey(key)) break;
                if (queried.add(holder)) query(holder, runs);
            }
            ShardRatio ratio = known.get(key);
            if (ratio != null) ratios.put(run.volume(), ratio);
        }
        return ratios;
    }

    private void query(ServerAddress holder, Collection<Run> runs) {
        try {
            Optional<List<EncodedVolume>> volumes = calls.list(holder);
            if (volumes.isPresent()) {
                for (EncodedVolume volume : volumes.get()) {
                    known.put(
                            new Key(new VolumeId(volume.getVolumeId()), volume.getEncodeEpochNanos()),
                            new ShardRatio(volume.getDataShards(), volume.getParityShards()));
                }
                return;
            }
            // SeaweedFS servers support only the default ratio.
            for (Run run : runs) {
                if (run.holders().contains(holder))
                    known.put(new Key(run.volume(), run.encodeEpochNanos()), ShardRatio.DEFAULT);
            }
        } catch (StepFailedException e) {
            LOG.debug("{}", e.getMessage());
        }
    }
}
