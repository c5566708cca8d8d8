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
 * Which servers hold which volumes, as the leader reports it over a stream. Each new stream starts a
 * <em>generation</em>: its first message about a volume replaces the older locations. Older locations of other volumes
 * stay usable for a while, because a new leader does not know all volumes yet. Bounded. Safe for all threads.
 *
 * <p>Source: docs/protocol/master.md, Location cache of clients.
 */
final class VolumeLocationMap {
    private static final int GENERATIONS_KEPT = 5;

    /** The servers of one volume, and the generation that reported them. */
    private record Entry(long generation, List<Location> servers) {}

    private final int mostVolumes;
    // All guarded by this.
    @GuardedBy("this")
    private final Map<Integer, Entry> normal = new HashMap<>();
    @GuardedBy("this")
    private final Map<Integer, Entry> erasureCoded = new HashMap<>();
    private long generation;

    /** @param mostVolumes maximum number of volumes; further ones are not stored */
    VolumeLocationMap(int mostVolumes) {
        this.mostVolumes = mostVolumes;
    }

    /** Starts a generation for a new stream; removes the locations of much older ones. */
    synchronized void begin() {
        generation++;
        long oldest = generation - GENERATIONS_KEPT;
        normal.values().removeIf(entry -> entry.generation < oldest);
        erasureCoded.values().removeIf(entry -> entry.generation < oldest);
    }

    /** Called when the current stream has sent all locations: removes those of older generations. */
    synchronized void complete() {
        normal.values().removeIf(entry -> entry.generation < generation);
        erasureCoded.values().removeIf(entry -> entry.generation < generation);
    }

    /** Applies a message of the current stream. A volume that is both new and deleted in one message stays. */
    synchronized void apply(VolumeLocation change) {
        Location server = new Location(
                change.getUrl(), change.getPublicUrl().isEmpty() ? change.getUrl() : change.getPublicUrl(),
                change.getGrpcPort(), change.getDataCenter());
        change(normal, server, change.getNewVidsList(), change.getDeletedVidsList());
        change(erasureCoded, server, change.getNewEcVidsList(), change.getDeletedEcVidsList());
    }

    /**
     * Servers of a volume; empty if none is known. The newer generation wins; in the same one, a normal volume wins
     * over an erasure coded one.
     */
    synchronized List<Location> find(VolumeId volume) {
        Entry plain = normal.get(volume.bits());
        Entry coded = erasureCoded.get(volume.bits());
        Entry best = coded != null && (plain == null || coded.generation > plain.generation) ? coded : plain;
        return best == null ? List.of() : best.servers;
    }

    /** Removes the locations of a volume, which turned out to be wrong, unless others have come meanwhile. */
    synchronized void forget(VolumeId volume, List<Location> wrong) {
        if (!find(volume).equals(wrong)) return;
        normal.remove(volume.bits());
        erasureCoded.remove(volume.bits());
    }

    synchronized int size() {
        return normal.size() + erasureCoded.size();
    }

    @GuardedBy("this")
    private void change(Map<Integer, Entry> map, Location server, List<Integer> come, List<Integer> gone) {
        for (int volume : come) add(map, volume, server);
        for (int volume : gone) {
            if (!come.contains(volume)) remove(map, volume, server);
        }
    }

    @GuardedBy("this")
    private void add(Map<Integer, Entry> map, int volume, Location server) {
        Entry before = map.get(volume);
        if (before == null && size() >= mostVolumes) return;
        List<Location> servers = new ArrayList<>();
        if (before != null && before.generation == generation) servers.addAll(without(before.servers, server.url()));
        servers.add(server);
        map.put(volume, new Entry(generation, List.copyOf(servers)));
    }

    private static void remove(Map<Integer, Entry> map, int volume, Location server) {
        @Nullable Entry before = map.get(volume);
        if (before == null) return;
        List<Location> left = without(before.servers, server.url());
        if (left.isEmpty()) map.remove(volume);
        else map.put(volume, new Entry(before.generation, left));
    }

    private static List<Location> without(List<Location> servers, String url) {
        return servers.stream().filter(server -> !server.url().equals(url)).toList();
    }
}
