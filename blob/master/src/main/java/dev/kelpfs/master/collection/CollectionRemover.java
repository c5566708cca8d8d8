package dev.kelpfs.master.collection;

import dev.kelpfs.master.growth.VolumeGrower;
import dev.kelpfs.master.topology.LiveTopology;
import dev.kelpfs.master.topology.NodeLocation;
import dev.kelpfs.master.volumeserver.VolumeServerCalls;
import dev.kelpfs.wire.volume.DeleteCollectionRequest;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Future;
import java.util.function.Function;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Deletes collections on all servers in parallel. If one server fails, the others still delete their volumes. It reports success
 * only if no server that is known to have had a volume still has it. Safe for all threads.
 */
public final class CollectionRemover {
    private static final Logger LOG = LoggerFactory.getLogger(CollectionRemover.class);
    /** Deleting thousands of large files can take minutes. */
    private static final Duration DEADLINE = Duration.ofMinutes(5);

    /** Longer than a server needs to make one volume. */
    private static final long GROWTH_SECONDS = 60;

    /** The result of a deletion. */
    public sealed interface Result {
        /** All its volumes are deleted. @param servers number of servers that had volumes of it */
        record Removed(int servers) implements Result {}

        /** The collection does not exist: no server had a volume of it, and no client asked for one. */
        record Unknown() implements Result {}

        /** Nothing was deleted. @param reason why, and what to do */
        record Refused(String reason) implements Result {}

        /** Some volumes are left. @param reason where and why, and what to do */
        record Incomplete(String reason) implements Result {}
    }

    private final LiveTopology topology;
    private final VolumeGrower grower;
    private final VolumeServerCalls servers;
    private final Function<String, List<String>> absentHolders;
    private final Supplier<List<String>> absentFilers;
    private final ExecutorService threads;

    /**
     * @param absentHolders returns the ids of servers that are not connected and had volumes of a collection when they last were
     * @param absentFilers returns the filers whose names nobody serves now; a collection may have the data of their files
     * @param threads may hold many blocked tasks
     */
    public CollectionRemover(
            LiveTopology topology, VolumeGrower grower, VolumeServerCalls servers, Function<String, List<String>> absentHolders,
            Supplier<List<String>> absentFilers, ExecutorService threads) {
        this.topology = topology;
        this.grower = grower;
        this.servers = servers;
        this.absentHolders = absentHolders;
        this.absentFilers = absentFilers;
        this.threads = threads;
    }

    /** Ids of the servers that are not connected and had volumes of a collection when they last were. */
    public List<String> disconnectedHolders(String collection) {
        return absentHolders.apply(collection);
    }

    /** Deletes all volumes of a collection, normal and erasure coded; the empty name is the default collection. */
    public Result remove(String collection) throws InterruptedException {
        try {
            return removeWithoutGrowth(collection);
        } finally {
            grower.deletionEnded(collection);
        }
    }

    private Result removeWithoutGrowth(String collection) throws InterruptedException {
        if (!grower.cancelGrowth(collection, GROWTH_SECONDS)) {
            return new Result.Incomplete("volumes of collection \"" + collection + "\" are still being created on a slow server; nothing was deleted. Retry in a minute");
        }
        List<NodeLocation> holders = topology.holders(collection);
        List<String> absent = absentHolders.apply(collection);
        if (holders.isEmpty() && absent.isEmpty()) {
            return topology.forgetCollection(collection) ? new Result.Removed(0) : new Result.Unknown();
        }
        List<String> filers = absentFilers.get();
        if (!filers.isEmpty()) {
            return new Result.Refused("collection \"" + collection + "\" may hold data for files whose filer is offline;" + " nothing was deleted. Start the filer or, if it is permanently lost, run cluster.forget" + " -filer=<host:port> in weed shell. Offline: " + String.join(", ", filers));
        }
        List<Future<String>> deletions = new ArrayList<>();
        for (NodeLocation holder : holders) deletions.add(threads.submit(() -> removeOn(holder, collection)));
        List<String> failures = new ArrayList<>();
        for (Future<String> deletion : deletions) {
            String failure = result(deletion);
            if (!failure.isEmpty()) failures.add(failure);
        }
        if (!absent.isEmpty()) {
            failures.add(String.join(", ", absent) + " " + (absent.size() == 1 ? "is " : "are ") + "disconnected or missing a disk that holds volumes of this collection (see cluster.check)");
        }
        LOG.info("Collection \"{}\" was deleted on {} of {} servers{}", collection, holders.size() - failedServers(failures, absent),
                holders.size() + absent.size(), failures.isEmpty() ? "" : "; " + String.join("; ", failures));
        if (failures.isEmpty()) {
            topology.forgetCollection(collection);
            return new Result.Removed(holders.size());
        }
        return new Result.Incomplete("collection \"" + collection + "\" was only partially deleted: " + String.join("; ", failures) + ". Fix the cause and delete it again");
    }

    private static int failedServers(List<String> failures, List<String> absent) {
        return absent.isEmpty() ? failures.size() : failures.size() - 1;
    }

    /** @return the reason of a failure; empty if there was none */
    private String removeOn(NodeLocation holder, String collection) {
        DeleteCollectionRequest request = DeleteCollectionRequest.newBuilder().setCollection(collection).build();
        try {
            servers.call(holder, DEADLINE, "failed to delete the collection", stub -> stub.deleteCollection(request));
        } catch (IOException failedServers) {
            return String.valueOf(failedServers.getMessage());
        }
        topology.collectionRemoved(holder.nodeId(), collection);
        return "";
    }

    private static String result(Future<String> deletion) throws InterruptedException {
        try {
            return deletion.get();
        } catch (ExecutionException failedServers) {
            return String.valueOf(failedServers.getCause());
        }
    }
}
