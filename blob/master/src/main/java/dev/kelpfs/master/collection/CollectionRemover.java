package dev.kelpfs.master.collection;

import dev.kelpfs.core.VolumeId;
import dev.kelpfs.master.growth.VolumeGrower;
import dev.kelpfs.master.topology.LiveTopology;
import dev.kelpfs.master.topology.NodeLocation;
import dev.kelpfs.master.topology.VolumeFilter;
import dev.kelpfs.master.topology.VolumeView;
import dev.kelpfs.master.volumeserver.VolumeServerCalls;
import dev.kelpfs.wire.volume.DeleteCollectionRequest;
import dev.kelpfs.wire.volume.VolumeDeleteRequest;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Future;
import java.util.function.Function;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Deletes a collection on all servers in parallel. If one server fails, the others still delete their volumes. Reports
 * success only if every server known to hold the collection's volumes has deleted them. Thread-safe.
 */
public final class CollectionRemover {
    private static final Logger LOG = LoggerFactory.getLogger(CollectionRemover.class);
    /** RPC deadline. Deleting thousands of large files can take minutes. */
    private static final Duration DEADLINE = Duration.ofMinutes(5);

    /** How long to wait for in-progress volume growth to stop. Exceeds the time needed to create one volume. */
    private static final long GROWTH_SECONDS = 60;

    /** Bounds the wait for the heartbeats that report deleted volumes. */
    private static final int REPORT_POLLS = 100;

    private static final Duration REPORT_POLL_INTERVAL = Duration.ofMillis(50);

    /** The result of a deletion. */
    public sealed interface Result {
        /**
         * All of the collection's volumes were deleted.
         *
         * @param servers the number of servers that held them
         */
        record Removed(int servers) implements Result {}

        /** The collection does not exist: it has no volumes, and no client has requested any. */
        record Unknown() implements Result {}

        /**
         * Nothing was deleted.
         *
         * @param reason the cause and the remedy
         */
        record Rejected(String reason) implements Result {}

        /**
         * Some volumes remain.
         *
         * @param reason the affected servers, the cause and the remedy
         */
        record Incomplete(String reason) implements Result {}
    }

    private final LiveTopology topology;
    private final VolumeGrower grower;
    private final VolumeServerCalls servers;
    private final Function<String, List<String>> absentHolders;
    private final Supplier<List<String>> absentFilers;
    private final ExecutorService threads;

    /**
     * Creates a remover.
     *
     * @param absentHolders returns the ids of disconnected servers that held volumes of a collection when last
     *     connected
     * @param absentFilers returns the filers whose metadata is currently unavailable; their files may have data in the
     *     collection
     * @param threads must tolerate many blocked tasks
     */
    public CollectionRemover(
            LiveTopology topology,
            VolumeGrower grower,
            VolumeServerCalls servers,
            Function<String, List<String>> absentHolders,
            Supplier<List<String>> absentFilers,
            ExecutorService threads) {
        this.topology = topology;
        this.grower = grower;
        this.servers = servers;
        this.absentHolders = absentHolders;
        this.absentFilers = absentFilers;
        this.threads = threads;
    }

    /** Returns the ids of disconnected servers that held volumes of a collection when last connected. */
    public List<String> disconnectedHolders(String collection) {
        return absentHolders.apply(collection);
    }

    /**
     * Deletes all of a collection's volumes, both regular and erasure-coded. The empty name denotes the default
     * collection.
     */
    public Result remove(String collection) throws InterruptedException {
        try {
            return removeWithoutGrowth(collection);
        } finally {
            grower.deletionEnded(collection);
        }
    }

    /**
     * Deletes the volumes of a collection that have no files. Each server checks its replica atomically with deleting it.
     *
     * @throws IOException if a server that holds such volumes is unavailable
     */
    public void prune(String collection) throws IOException, InterruptedException {
        if (collection.isEmpty()) throw new IOException("expected the name of a collection, received an empty one");
        List<String> absent = absentHolders.apply(collection);
        if (!absent.isEmpty())
            throw new IOException("collection \"" + collection + "\" has volumes on disconnected servers: " + absent);
        try {
            if (!grower.cancelGrowth(collection, GROWTH_SECONDS))
                throw new IOException("volumes of collection \"" + collection + "\" are still being created");
            List<VolumeView> deleted = new ArrayList<>(topology.volumes(new VolumeFilter(collection, false, 0)));
            deleted.removeIf(volume -> !deleteIfEmpty(volume));
            // A layout that is still known when growth resumes would get new volumes.
            for (int i = 0; i < REPORT_POLLS && deleted.stream().anyMatch(this::isListed); i++)
                topology.changeSignal().await(topology.changeSignal().version(), REPORT_POLL_INTERVAL.toNanos());
            topology.forgetCollection(collection);
        } finally {
            grower.deletionEnded(collection);
        }
    }

    /** Deletes a volume if it is empty and all its replicas are reachable. */
    public void prune(VolumeId id) {
        for (VolumeView volume : topology.volumes(new VolumeFilter("", false, id.bits()))) {
            if (volume.defect().isEmpty() && deleteIfEmpty(volume))
                LOG.info("Deleted empty volume {} to free its slot", id);
        }
    }

    private boolean isListed(VolumeView volume) {
        return !topology.volumes(new VolumeFilter("", false, volume.id().bits()))
                .isEmpty();
    }

    private boolean deleteIfEmpty(VolumeView volume) {
        VolumeDeleteRequest request = VolumeDeleteRequest.newBuilder()
                .setVolumeId(volume.id().bits())
                .setOnlyEmpty(true)
                .build();
        for (NodeLocation holder : volume.locations()) {
            try {
                servers.call(holder, DEADLINE, "failed to delete an empty volume", stub -> stub.volumeDelete(request));
            } catch (IOException e) {
                LOG.info("Keeping volume {}: {}", volume.id(), e.getMessage());
                return false;
            }
        }
        return true;
    }

    private Result removeWithoutGrowth(String collection) throws InterruptedException {
        if (!grower.cancelGrowth(collection, GROWTH_SECONDS)) {
            return new Result.Incomplete("volumes of collection \"" + collection
                    + "\" are still being created on a slow server; nothing was deleted. Retry in a minute");
        }
        List<NodeLocation> holders = topology.holders(collection);
        List<String> absent = absentHolders.apply(collection);
        if (holders.isEmpty() && absent.isEmpty()) {
            return topology.forgetCollection(collection) ? new Result.Removed(0) : new Result.Unknown();
        }
        List<String> filers = absentFilers.get();
        if (!filers.isEmpty()) {
            return new Result.Rejected(
                    "collection \"" + collection + "\" may hold data for files whose filer is offline;"
                            + " nothing was deleted. Start the filer or, if it is permanently lost, run cluster.forget"
                            + " -filer=<host:port> in weed shell. Offline: " + String.join(", ", filers));
        }
        List<Future<String>> deletions = new ArrayList<>();
        for (NodeLocation holder : holders) deletions.add(threads.submit(() -> removeOn(holder, collection)));
        List<String> failures = new ArrayList<>();
        for (Future<String> deletion : deletions) {
            String failure = VolumeServerCalls.failureOf(deletion);
            if (!failure.isEmpty()) failures.add(failure);
        }
        if (!absent.isEmpty()) {
            failures.add(String.join(", ", absent) + " " + (absent.size() == 1 ? "is " : "are ")
                    + "disconnected or missing a disk that holds volumes of this collection (see cluster.check)");
        }
        LOG.info(
                "Collection \"{}\" was deleted on {} of {} servers{}",
                collection,
                holders.size() - failedServers(failures, absent),
                holders.size() + absent.size(),
                failures.isEmpty() ? "" : "; " + String.join("; ", failures));
        if (failures.isEmpty()) {
            topology.forgetCollection(collection);
            return new Result.Removed(holders.size());
        }
        return new Result.Incomplete("collection \"" + collection + "\" was only partially deleted: "
                + String.join("; ", failures) + ". Fix the cause and delete it again");
    }

    private static int failedServers(List<String> failures, List<String> absent) {
        return absent.isEmpty() ? failures.size() : failures.size() - 1;
    }

    /**
     * Deletes the collection on one server.
     *
     * @return the failure reason, or the empty string on success
     */
    private String removeOn(NodeLocation holder, String collection) {
        DeleteCollectionRequest request =
                DeleteCollectionRequest.newBuilder().setCollection(collection).build();
        try {
            servers.call(holder, DEADLINE, "failed to delete the collection", stub -> stub.deleteCollection(request));
        } catch (IOException e) {
            return String.valueOf(e.getMessage());
        }
        topology.collectionRemoved(holder.nodeId(), collection);
        return "";
    }
}
