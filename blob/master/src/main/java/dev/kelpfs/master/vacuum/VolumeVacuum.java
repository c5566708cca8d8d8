package dev.kelpfs.master.vacuum;

import dev.kelpfs.core.VolumeId;
import dev.kelpfs.master.topology.LiveTopology;
import dev.kelpfs.master.topology.NodeLocation;
import dev.kelpfs.master.topology.VolumeView;
import dev.kelpfs.master.volumeserver.VolumeServerCalls;
import dev.kelpfs.wire.volume.VacuumVolumeCheckRequest;
import dev.kelpfs.wire.volume.VacuumVolumeCleanupRequest;
import dev.kelpfs.wire.volume.VacuumVolumeCommitRequest;
import dev.kelpfs.wire.volume.VacuumVolumeCommitResponse;
import dev.kelpfs.wire.volume.VacuumVolumeCompactRequest;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Vacuums one volume in three phases: check each replica's garbage ratio, compact the replicas above the threshold into
 * new files, and commit them one by one once all compactions are complete. A failure before the commit leaves all
 * replicas unchanged. Thread-safe.
 */
final class VolumeVacuum {
    private static final Logger LOG = LoggerFactory.getLogger(VolumeVacuum.class);
    private static final Duration CLEANUP_DEADLINE = Duration.ofMinutes(1);
    private static final int MIB_PER_MINUTE = 1000;
    /**
     * Compaction deadline as a multiple of the check deadline. A compaction rewrites the data, so it takes much longer
     * than a check.
     */
    private static final int COMPACT_DEADLINE_FACTOR = 3;
    /**
     * Maximum wait for outstanding writes to already assigned file ids. Later writes are not lost, but need an extra
     * catch-up round.
     */
    private static final Duration MAX_WAIT_FOR_WRITERS = Duration.ofSeconds(30);

    private static final long NEGLIGIBLE_PENDING_BYTES = 2 << 20;
    private static final long POLL_NANOS = Duration.ofSeconds(1).toNanos();

    private final LiveTopology topology;
    private final VolumeServerCalls servers;
    private final ExecutorService threads;
    private final long preallocateBytes;
    private final Duration checkDeadline;

    /**
     * Creates an instance.
     *
     * @param preallocateBytes disk space to preallocate for each compacted copy; 0 for none
     */
    VolumeVacuum(
            LiveTopology topology,
            VolumeServerCalls servers,
            ExecutorService threads,
            long sizeLimitBytes,
            long preallocateBytes) {
        this.topology = topology;
        this.servers = servers;
        this.threads = threads;
        this.preallocateBytes = preallocateBytes;
        this.checkDeadline = Duration.ofMinutes((sizeLimitBytes >> 20) / MIB_PER_MINUTE + 1);
    }

    VacuumOutcome vacuum(VolumeView volume, double garbageThreshold) throws InterruptedException {
        VolumeId id = volume.id();
        List<NodeLocation> dirty = new ArrayList<>();
        try {
            List<Double> ratios = callAll(volume.locations(), location -> garbage(location, id));
            for (int i = 0; i < ratios.size(); i++) {
                if (ratios.get(i) >= garbageThreshold)
                    dirty.add(volume.locations().get(i));
            }
        } catch (IOException e) {
            return new VacuumOutcome.Failed(String.valueOf(e.getMessage()));
        }
        if (dirty.isEmpty()) return new VacuumOutcome.Clean();
        boolean excluded = topology.excludeFromAssignment(id);
        try {
            if (excluded) waitForWriters(id);
            return rewrite(id, dirty);
        } finally {
            topology.includeInAssignment(id);
        }
    }

    private VacuumOutcome rewrite(VolumeId id, List<NodeLocation> dirty) throws InterruptedException {
        try {
            callAll(dirty, location -> compact(location, id));
        } catch (IOException e) {
            dirty.forEach(location -> cleanUp(location, id));
            return new VacuumOutcome.Failed(String.valueOf(e.getMessage()));
        }
        int committed = 0;
        List<String> failures = new ArrayList<>();
        for (NodeLocation location : dirty) {
            try {
                commit(location, id);
                committed++;
            } catch (IOException e) {
                cleanUp(location, id);
                failures.add(String.valueOf(e.getMessage()));
            }
        }
        return failures.isEmpty()
                ? new VacuumOutcome.Compacted(committed)
                : new VacuumOutcome.Failed(
                        committed + " of " + dirty.size() + " replicas compacted: " + String.join("; ", failures));
    }

    private void waitForWriters(VolumeId id) throws InterruptedException {
        for (long left = MAX_WAIT_FOR_WRITERS.toNanos();
                left > 0 && topology.pendingBytes(id) > NEGLIGIBLE_PENDING_BYTES;
                left -= POLL_NANOS) {
            TimeUnit.NANOSECONDS.sleep(POLL_NANOS);
        }
    }

    private double garbage(NodeLocation location, VolumeId id) throws IOException {
        VacuumVolumeCheckRequest request =
                VacuumVolumeCheckRequest.newBuilder().setVolumeId(id.bits()).build();
        return servers.call(
                        location,
                        checkDeadline,
                        "failed to report the garbage ratio of volume " + id,
                        stub -> stub.vacuumVolumeCheck(request))
                .getGarbageRatio();
    }

    private boolean compact(NodeLocation location, VolumeId id) throws IOException {
        VacuumVolumeCompactRequest request = VacuumVolumeCompactRequest.newBuilder()
                .setVolumeId(id.bits())
                .setPreallocate(preallocateBytes)
                .build();
        Duration deadline = Duration.ofNanos(checkDeadline.toNanos() * COMPACT_DEADLINE_FACTOR);
        return servers.call(location, deadline, "failed to compact volume " + id, stub -> {
            stub.vacuumVolumeCompact(request).forEachRemaining(progress -> {});
            return true;
        });
    }

    private void commit(NodeLocation location, VolumeId id) throws IOException {
        VacuumVolumeCommitRequest request =
                VacuumVolumeCommitRequest.newBuilder().setVolumeId(id.bits()).build();
        VacuumVolumeCommitResponse response = servers.call(
                location,
                checkDeadline,
                "failed to commit the compaction of volume " + id,
                stub -> stub.vacuumVolumeCommit(request));
        topology.vacuumed(location.nodeId(), id, response.getIsReadOnly(), response.getVolumeSize());
    }

    private void cleanUp(NodeLocation location, VolumeId id) {
        VacuumVolumeCleanupRequest request =
                VacuumVolumeCleanupRequest.newBuilder().setVolumeId(id.bits()).build();
        try {
            servers.call(
                    location,
                    CLEANUP_DEADLINE,
                    "failed to clean up the incomplete compaction of volume " + id,
                    stub -> stub.vacuumVolumeCleanup(request));
        } catch (IOException e) {
            LOG.warn("{}; the server will delete the leftover files on its next start", e.getMessage());
        }
    }

    @FunctionalInterface
    private interface ServerTask<T> {
        T on(NodeLocation location) throws IOException;
    }

    /** Calls all servers in parallel, waits for all of them and then throws the first failure, if any. */
    private <T> List<T> callAll(List<NodeLocation> locations, ServerTask<T> call)
            throws IOException, InterruptedException {
        List<Future<T>> running = new ArrayList<>();
        for (NodeLocation location : locations) {
            Callable<T> one = () -> call.on(location);
            running.add(threads.submit(one));
        }
        List<T> results = new ArrayList<>();
        IOException failure = null;
        for (Future<T> one : running) {
            try {
                results.add(one.get());
            } catch (ExecutionException e) {
                IOException problem = e.getCause() instanceof IOException known ? known : new IOException(e.getCause());
                if (failure == null) failure = problem;
                else failure.addSuppressed(problem);
            }
        }
        if (failure != null) throw failure;
        return results;
    }
}
