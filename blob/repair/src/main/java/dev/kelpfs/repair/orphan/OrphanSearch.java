package dev.kelpfs.repair.orphan;

import dev.kelpfs.core.NeedleKey;
import dev.kelpfs.core.ServerAddress;
import dev.kelpfs.core.VolumeId;
import dev.kelpfs.repair.cluster.ReplicatedVolume;
import dev.kelpfs.repair.cluster.StorageServer;
import dev.kelpfs.repair.step.ReplicaFiles;
import dev.kelpfs.repair.step.StepFailedException;
import dev.kelpfs.rpc.RpcChannels;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.random.RandomGenerator;

/** Finds and deletes a volume's unreferenced files. Thread-safe; different volumes may be searched concurrently. */
public final class OrphanSearch {
    /** Maximum number of orphans returned per search. Any others are found by the next search. */
    private static final int MAX_ORPHANS = 1_000_000;

    private final ReplicaFiles files;

    /**
     * Creates the search.
     *
     * @param random must be thread-safe
     */
    public OrphanSearch(RpcChannels channels, RandomGenerator random) {
        this.files = new ReplicaFiles(channels, random);
    }

    /**
     * The orphans in one replica.
     *
     * @param files number of live files in the replica
     * @param orphans keys of the unreferenced files
     * @param orphanBytes total stored size of the orphans
     */
    public record Found(StorageServer server, long files, List<NeedleKey> orphans, long orphanBytes) {
        public Found {
            orphans = List.copyOf(orphans);
        }
    }

    /**
     * Finds the orphans in each replica of a volume.
     *
     * @param referenced must include every reference that existed when the search began or was created since
     * @param storedBefore the cutoff time; newer files are treated as referenced, since their metadata may not have
     *     been written yet
     * @throws StepFailedException if a server rejects a call or does not respond
     */
    public List<Found> find(ReplicatedVolume volume, ReferencedFiles referenced, Instant storedBefore)
            throws StepFailedException {
        List<Found> found = new ArrayList<>();
        for (StorageServer server : volume.servers()) found.add(find(volume.id(), server, referenced, storedBefore));
        return found;
    }

    private Found find(VolumeId volume, StorageServer server, ReferencedFiles referenced, Instant storedBefore)
            throws StepFailedException {
        List<NeedleKey> orphans = new ArrayList<>();
        long[] bytes = new long[1];
        long all = files.forEachStoredBefore(volume, server.address(), storedBefore, new ReplicaFiles.Visitor() {
            @Override
            public boolean accepts(long keyBits) {
                return orphans.size() < MAX_ORPHANS && !referenced.contains(volume, keyBits);
            }

            @Override
            public void visit(NeedleKey key, int bodyBytes) {
                orphans.add(key);
                bytes[0] += bodyBytes;
            }
        });
        return new Found(server, all, orphans, bytes[0]);
    }

    /**
     * Deletes orphans from all replicas.
     *
     * @param foundByAll if true, delete only files that are orphans in every replica, since a file that is missing from
     *     some replica may be the last copy
     * @return the number of files deleted
     */
    public int delete(VolumeId volume, List<Found> found, boolean foundByAll) throws StepFailedException {
        Set<NeedleKey> toDelete = new HashSet<>();
        found.forEach(each -> toDelete.addAll(each.orphans));
        if (foundByAll) found.forEach(each -> toDelete.retainAll(Set.copyOf(each.orphans)));
        for (Found each : found) {
            ServerAddress server = each.server.address();
            files.delete(
                    volume, each.orphans.stream().filter(toDelete::contains).toList(), server);
        }
        return toDelete.size();
    }
}
