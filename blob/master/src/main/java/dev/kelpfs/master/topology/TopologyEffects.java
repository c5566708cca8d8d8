package dev.kelpfs.master.topology;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;

/**
 * The side effects of one update: changes to announce to clients, servers to compare with the registry, and streams to
 * close.
 */
final class TopologyEffects {
    /** The net volume changes on one server. A removal followed by an addition of the same volume cancels out. */
    private static final class VolumeDelta {
        final Set<Integer> added = new TreeSet<>(Integer::compareUnsigned);
        final Set<Integer> removed = new TreeSet<>(Integer::compareUnsigned);

        void add(int id) {
            if (!removed.remove(id)) added.add(id);
        }

        void remove(int id) {
            if (!added.remove(id)) removed.add(id);
        }
    }

    private record StreamToClose(HeartbeatSession stream, String reason) {}

    private final Map<NodeLocation, VolumeDelta> volumes = new LinkedHashMap<>();
    private final Map<NodeLocation, VolumeDelta> ecVolumes = new LinkedHashMap<>();
    private final Set<String> nodesToCompare = new LinkedHashSet<>();
    private final List<StreamToClose> streamsToClose = new ArrayList<>();
    private final List<String> joinedServers = new ArrayList<>();
    private boolean changed;

    void volumeAdded(NodeLocation location, int volume) {
        volumes.computeIfAbsent(location, _ -> new VolumeDelta()).add(volume);
    }

    void volumeRemoved(NodeLocation location, int volume) {
        volumes.computeIfAbsent(location, _ -> new VolumeDelta()).remove(volume);
    }

    void ecVolumeAdded(NodeLocation location, int volume) {
        ecVolumes.computeIfAbsent(location, _ -> new VolumeDelta()).add(volume);
    }

    void ecVolumeRemoved(NodeLocation location, int volume) {
        ecVolumes.computeIfAbsent(location, _ -> new VolumeDelta()).remove(volume);
    }

    /** Flags the server's registry entry as possibly stale. */
    void registryDiffers(String nodeId) {
        nodesToCompare.add(nodeId);
    }

    /** Records that a previously unconnected server joined. */
    void serverJoined(String nodeId) {
        joinedServers.add(nodeId);
    }

    List<String> joinedServers() {
        return joinedServers;
    }

    void end(HeartbeatSession stream, String reason) {
        streamsToClose.add(new StreamToClose(stream, reason));
    }

    /** Requests a wake-up of the threads waiting for a writable volume. */
    void signalChange() {
        changed = true;
    }

    boolean isChangeSignaled() {
        return changed;
    }

    Set<String> nodesToCompare() {
        return nodesToCompare;
    }

    void closeStreams() {
        streamsToClose.forEach(stream -> stream.stream().close(stream.reason()));
    }

    List<LocationChange> locationChanges() {
        Set<NodeLocation> locations = new LinkedHashSet<>(volumes.keySet());
        locations.addAll(ecVolumes.keySet());
        List<LocationChange> changes = new ArrayList<>();
        for (NodeLocation location : locations) {
            VolumeDelta normal = volumes.getOrDefault(location, new VolumeDelta());
            VolumeDelta ec = ecVolumes.getOrDefault(location, new VolumeDelta());
            LocationChange change = new LocationChange(
                    location,
                    List.copyOf(normal.added),
                    List.copyOf(normal.removed),
                    List.copyOf(ec.added),
                    List.copyOf(ec.removed));
            if (!change.isEmpty()) changes.add(change);
        }
        return changes;
    }
}
