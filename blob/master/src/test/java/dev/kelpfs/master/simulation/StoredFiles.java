package dev.kelpfs.master.simulation;

import dev.kelpfs.core.FileId;
import dev.kelpfs.core.ReplicaPlacement;
import dev.kelpfs.wire.kelp.ChangeRegistry;
import dev.kelpfs.wire.kelp.ReplicaName;
import dev.kelpfs.wire.master.Location;
import dev.kelpfs.wire.master.LookupVolumeResponse.VolumeIdLocation;
import dev.kelpfs.wire.volume.AllocateVolumeRequest;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.TimeUnit;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;

/** Tracks acknowledged files and created volumes, and checks the results of lookups. */
final class StoredFiles {
    /** Maximum time between reserving a volume id and creating the volume. */
    private static final long GROWTH_NANOS = TimeUnit.SECONDS.toNanos(12);

    private static final long NEW_NANOS = TimeUnit.SECONDS.toNanos(1);

    /**
     * An acknowledged file.
     *
     * @param servers the servers that hold its replicas
     */
    record File(int volume, long key, List<VolumeMachine> servers) {}

    /** Volumes imported from another cluster, and the largest key in them. */
    private record Imported(VolumeMachine server, int firstVolume, int lastVolume, long largestKey) {}

    private record Created(AllocateVolumeRequest request, Set<VolumeMachine> servers) {}

    private final VirtualTime time;
    private final InvariantChecker history;
    private final Cluster cluster;
    private final List<File> acknowledged = new ArrayList<>();
    private final Map<Integer, Created> created = new HashMap<>();
    private @Nullable Imported imported;
    /** Time at which a leader first knew about the imported volumes; 0 if none has yet. */
    private long importedSinceNanos;

    private long highestReserved;
    /** Maps each volume with acknowledged files to the time of its first one. */
    private final Map<Integer, Long> written = new HashMap<>();

    StoredFiles(VirtualTime time, InvariantChecker history, Cluster cluster) {
        this.time = time;
        this.history = history;
        this.cluster = cluster;
    }

    /** Called when a volume is created on a server. */
    void allocated(VolumeMachine server, AllocateVolumeRequest request) {
        int volume = request.getVolumeId();
        history.note(
                server + " creates volume " + volume + " " + request.getReplication() + " " + request.getCollection());
        Created known = created.computeIfAbsent(volume, id -> new Created(request, new HashSet<>()));
        Imported foreign = imported;
        if (foreign != null) {
            boolean late = importedSinceNanos > 0 && time.nanos() - importedSinceNanos > GROWTH_NANOS;
            boolean clashes =
                    late ? volume <= foreign.lastVolume : volume >= foreign.firstVolume && volume <= foreign.lastVolume;
            if (clashes)
                history.reportViolation(
                        "new volume ids are above imported ones", server + " was told to create " + volume);
        }
        int copies = ReplicaPlacement.parse(request.getReplication()).replicaCount();
        boolean same = known.request.equals(request) && known.servers.add(server) && known.servers.size() <= copies;
        if (!same || server.store.has(volume)) {
            history.reportViolation(
                    "volume ids are unique",
                    server + " was told to create volume " + volume + ", which exists on " + known.servers);
        }
    }

    /** Called when keys up to the given one have been reserved. */
    void reserved(long key) {
        highestReserved = Math.max(highestReserved, key);
    }

    /** Called for each registry change. */
    void registered(ChangeRegistry change) {
        Imported foreign = imported;
        boolean isNew = foreign != null
                && change.getReplicasList().stream()
                        .anyMatch(replica -> replica.getNodeId().equals(foreign.server.machine.name));
        if (isNew && highestReserved < foreign.largestKey) {
            history.reportViolation(
                    "imported volumes are registered only after keys above theirs are reserved",
                    "keys are reserved up to " + highestReserved + ", but " + foreign.server + " imported "
                            + foreign.largestKey);
        }
        for (ReplicaName replica : change.getRemovedReplicasList()) {
            VolumeMachine server = cluster.serverNamed(replica.getNodeId());
            if (server.store.has(replica.getVolumeId())) {
                history.reportViolation(
                        "a volume is unregistered only after its server has dropped it",
                        "volume " + replica.getVolumeId() + " on " + server);
            }
        }
    }

    /** Called when a server with existing volumes joins. */
    void imported(VolumeMachine server, int firstVolume, int lastVolume) {
        history.note(server + " imports volumes " + firstVolume + " to " + lastVolume + " with keys up to "
                + server.store.largestKey());
        imported = new Imported(server, firstVolume, lastVolume, server.store.largestKey());
    }

    /** Called when a leader assigns keys. */
    void issued(Machine leader, int volume, long firstKey) {
        Imported known = imported;
        if (known == null || !cluster.isRegistered(leader, known.server, known.lastVolume)) return;
        if (importedSinceNanos == 0) importedSinceNanos = time.nanos();
        if (volume < known.firstVolume || volume > known.lastVolume || firstKey > known.largestKey) return;
        history.reportViolation(
                "new keys are above imported ones",
                leader + " allocates " + firstKey + " in volume " + volume + ", but " + known.server + " imported "
                        + known.largestKey);
    }

    /** Called when all replicas have acknowledged a file. */
    void acknowledged(FileId id, List<VolumeMachine> servers) {
        acknowledged.add(new File(id.volume().bits(), id.key().bits(), servers));
        written.putIfAbsent(id.volume().bits(), time.nanos());
    }

    int count() {
        return acknowledged.size();
    }

    File any(RandomGenerator random) {
        return acknowledged.get(random.nextInt(acknowledged.size()));
    }

    List<File> all() {
        return acknowledged;
    }

    /** Returns all volumes that have ever existed. */
    Set<Integer> volumes() {
        Set<Integer> volumes = new TreeSet<>(created.keySet());
        volumes.addAll(written.keySet());
        if (imported != null) volumes.add(imported.lastVolume);
        return volumes;
    }

    /**
     * Returns the servers that a master must report for a non-empty volume: those that its registry lists as up,
     * provided that neither they nor the master had a recent fault. The registry itself is checked at the end of the
     * run.
     */
    Set<VolumeMachine> required(Machine master, int volume) {
        Set<VolumeMachine> required = new HashSet<>();
        Long since = written.get(volume);
        boolean isNew = since == null || time.nanos() - since < NEW_NANOS;
        // A follower may learn about one replica of a new volume a few milliseconds before the other.
        if (isNew || !cluster.isUndisturbed(master)) return required;
        // SeaweedFS servers take longer to reconnect to a new leader.
        cluster.holdersOf(volume).stream()
                .filter(server -> server.isKelp && cluster.isUndisturbed(server.machine))
                .filter(server -> cluster.isRegistered(master, server, volume))
                .forEach(required::add);
        return required;
    }

    /**
     * Checks the result of a lookup.
     *
     * @param required the servers that the master must have returned
     */
    void lookedUp(Machine master, int volume, VolumeIdLocation entry, Set<VolumeMachine> required) {
        // This holds even while its servers are down: the registry must retain their volumes.
        if (written.containsKey(volume) && entry.getError().contains("not found")) {
            history.reportViolation(
                    "a non-empty volume is never \"not found\"", master + " returned \"" + entry.getError() + "\"");
        }
        List<String> urls =
                entry.getLocationsList().stream().map(Location::getUrl).toList();
        Set<VolumeMachine> stillRequired = required(master, volume);
        required.stream()
                .filter(stillRequired::contains)
                .filter(server -> !urls.contains(server.machine.address.http()))
                .findAny()
                .ifPresent(server -> history.reportViolation(
                        "lookups never omit a healthy server",
                        master + " returned " + urls + " for " + volume + ", without " + server + "; "
                                + entry.getError()));
        for (Location location : entry.getLocationsList()) {
            VolumeMachine server = cluster.server(location.getUrl());
            if (written.containsKey(volume) && !server.store.has(volume)) {
                history.reportViolation(
                        "lookups return only servers that have the volume",
                        master + " returned " + server + " for " + volume);
            }
        }
    }

    /** Checks the result of a read. */
    void read(File file, VolumeMachine server, boolean found) {
        if (!found) history.reportViolation("acknowledged files can be read back", server + " does not have " + file);
    }
}
