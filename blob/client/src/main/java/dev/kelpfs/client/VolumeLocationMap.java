package dev.kelpfs.client;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import dev.kelpfs.core.VolumeId;
import dev.kelpfs.wire.master.VolumeLocation;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Maps volumes to servers, based on the updates streamed by the leader. Each new stream starts a <em>generation</em>.
 * The first update for a volume in a generation replaces all of that volume's older locations. Volumes without an
 * update keep their older locations for a while, because a new leader does not know all volumes yet. Bounded and
 * thread-safe.
 *
 * <p>Source: docs/protocol/master.md, Client location cache.
 */
final class VolumeLocationMap {
    private static final int GENERATIONS_KEPT = 5;

    /** The servers of one volume, and the generation that reported them. */
    private record Entry(long generation, List<Location> servers) {}

    private final int maxVolumes;

    @GuardedBy("this")
    private final Map<Integer, Entry> normal = new HashMap<>();

    @GuardedBy("this")
    private final Map<Integer, Entry> erasureCoded = new HashMap<>();

    private long generation;

    /**
     * Creates an empty map.
     *
     * @param maxVolumes the maximum number of volumes; further volumes are not stored
     */
    VolumeLocationMap(int maxVolumes) {
        this.maxVolumes = maxVolumes;
    }

    /**
     * Starts a generation for a new stream, and evicts locations that are more than {@link #GENERATIONS_KEPT}
     * generations old.
     */
    synchronized void begin() {
        generation++;
        long oldest = generation - GENERATIONS_KEPT;
        normal.values().removeIf(entry -> entry.generation < oldest);
        erasureCoded.values().removeIf(entry -> entry.generation < oldest);
    }

    /** Evicts all locations from older generations. Called when the current stream has sent all locations. */
    synchronized void complete() {
        normal.values().removeIf(entry -> entry.generation < generation);
        erasureCoded.values().removeIf(entry -> entry.generation < generation);
    }

    /** Applies a message from the current stream. A volume listed as both new and deleted is kept. */
    synchronized void apply(VolumeLocation change) {
        Location server = new Location(
                change.getUrl(),
                change.getPublicUrl().isEmpty() ? change.getUrl() : change.getPublicUrl(),
                change.getGrpcPort(),
                change.getDataCenter());
        change(normal, server, change.getNewVidsList(), change.getDeletedVidsList());
        change(erasureCoded, server, change.getNewEcVidsList(), change.getDeletedEcVidsList());
    }

    /**
     * Returns a volume's servers, or an empty list if none are known. The newer generation wins; within a generation, a
     * normal volume wins over an erasure-coded one.
     */
    synchronized List<Location> find(VolumeId volume) {
        Entry plain = normal.get(volume.bits());
        Entry ec = erasureCoded.get(volume.bits());
        Entry best = ec != null && (plain == null || ec.generation > plain.generation) ? ec : plain;
        return best == null ? List.of() : best.servers;
    }

    /** Removes a volume's stale locations, unless they have been updated in the meantime. */
    synchronized void invalidate(VolumeId volume, List<Location> stale) {
        if (!find(volume).equals(stale)) return;
        normal.remove(volume.bits());
        erasureCoded.remove(volume.bits());
    }

    synchronized int size() {
        return normal.size() + erasureCoded.size();
    }

    @GuardedBy("this")
    private void change(Map<Integer, Entry> map, Location server, List<Integer> added, List<Integer> removed) {
        for (int volume : added) add(map, volume, server);
        for (int volume : removed) {
            if (!added.contains(volume)) remove(map, volume, server);
        }
    }

    @GuardedBy("this")
    private void add(Map<Integer, Entry> map, int volume, Location server) {
        Entry before = map.get(volume);
        if (before == null && size() >= maxVolumes) return;
        List<Location> servers = new ArrayList<>();
        if (before != null && before.generation == generation) servers.addAll(without(before.servers, server.url()));
        servers.add(server);
        map.put(volume, new Entry(generation, List.copyOf(servers)));
    }

    private static void remove(Map<Integer, Entry> map, int volume, Location server) {
        @Nullable Entry before = map.get(volume);
        if (before == null) return;
        List<Location> remaining = without(before.servers, server.url());
        if (remaining.isEmpty()) map.remove(volume);
        else map.put(volume, new Entry(before.generation, remaining));
    }

    private static List<Location> without(List<Location> servers, String url) {
        return servers.stream().filter(server -> !server.url().equals(url)).toList();
    }
}
