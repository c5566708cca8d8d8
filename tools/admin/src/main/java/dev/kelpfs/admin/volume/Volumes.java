package dev.kelpfs.admin.volume;

import dev.kelpfs.admin.Admin;
import dev.kelpfs.admin.CommandException;
import dev.kelpfs.admin.MasterRpc;
import dev.kelpfs.admin.ProgressMeter;
import dev.kelpfs.admin.Reporter;
import dev.kelpfs.admin.ServerCallException;
import dev.kelpfs.core.ServerAddress;
import dev.kelpfs.core.VolumeId;
import dev.kelpfs.repair.cluster.ClusterView;
import dev.kelpfs.repair.cluster.ReplicatedVolume;
import dev.kelpfs.repair.cluster.StorageServer;
import dev.kelpfs.repair.cluster.VolumeReplica;
import dev.kelpfs.repair.ec.EcContext;
import dev.kelpfs.repair.plan.VolumeStep;
import dev.kelpfs.repair.step.Cancellation;
import dev.kelpfs.repair.step.StepFailedException;
import dev.kelpfs.wire.master.VacuumVolumeRequest;
import dev.kelpfs.wire.volume.GetStateRequest;
import dev.kelpfs.wire.volume.ScrubVolumeRequest;
import dev.kelpfs.wire.volume.SetStateRequest;
import dev.kelpfs.wire.volume.VolumeMarkReadonlyRequest;
import dev.kelpfs.wire.volume.VolumeMarkWritableRequest;
import dev.kelpfs.wire.volume.VolumeServerState;
import dev.kelpfs.wire.volume.VolumeStatusRequest;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorCompletionService;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.function.Consumer;

/**
 * Maintenance operations on volumes and their servers. Those that change volumes need the admin lock, and stop if it is
 * lost. Servers are named by id or {@code host:port}. Thread-safe; all calls block.
 */
public record Volumes(Admin admin, Reporter reporter) {
    /** Scrub timeout per server. A rate-limited scrub of several terabytes can take days. */
    private static final Duration SCRUB_TIMEOUT = Duration.ofDays(30);

    /** Whether a replica accepts writes and deletions. */
    public enum Mark {
        WRITABLE("writable"),
        READONLY("readonly"),
        READONLY_CAN_DELETE("readonlyCanDelete");

        private final String label;

        Mark(String label) {
            this.label = label;
        }

        /** Returns the name in flags and messages. */
        public String label() {
            return label;
        }
    }

    /**
     * Returns the context for operations on erasure-coded volumes.
     *
     * @param bytesPerSecond rate limit per shard copy; 0 to use the receiving server's limit
     */
    public EcContext ecContext(long bytesPerSecond) {
        return new EcContext(
                admin.channels(),
                admin.random(),
                this::cluster,
                admin.lock()::confirm,
                admin.ticker(),
                reporter::message,
                bytesPerSecond,
                new Cancellation());
    }

    private ClusterView cluster() throws StepFailedException {
        try {
            return admin.masters().cluster();
        } catch (ServerCallException e) {
            throw new StepFailedException("cannot get the cluster topology from the master: " + e.getMessage(), e);
        }
    }

    /** Plans to copy or move one replica; {@link PlannedSteps#runStep} executes the step. */
    public VolumeStep planTransfer(long id, String from, String to, boolean isMove)
            throws CommandException, ServerCallException {
        ClusterView cluster = admin.masters().cluster();
        ReplicatedVolume volume = ClusterLookup.volume(cluster, id);
        VolumeReplica source = ClusterLookup.replica(cluster, id, from);
        StorageServer target = ClusterLookup.server(cluster, to);
        if (volume.isOn(target)) throw new CommandException("volume " + id + " is already on " + target);
        return isMove
                ? new VolumeStep.Move(volume, source, target, "was selected for a manual move")
                : new VolumeStep.Add(volume, source, target, "needs an additional replica (manual copy)");
    }

    /**
     * Vacuums volumes and waits for completion.
     *
     * @param threshold minimum garbage ratio, from 0 to 1
     * @param collection empty for all collections
     * @param ids empty for all volumes
     */
    public void vacuum(double threshold, String collection, List<Long> ids)
            throws CommandException, ServerCallException {
        List<ReplicatedVolume> volumes = admin.masters().cluster().plain().values().stream()
                .filter(volume ->
                        collection.isEmpty() || volume.collection().text().equals(collection))
                .toList();
        Set<Long> unknown = new TreeSet<>(ids);
        volumes.forEach(volume -> unknown.remove(volume.id().value()));
        if (!unknown.isEmpty())
            throw ClusterLookup.notFound(unknown, collection.isEmpty() ? "" : " in collection " + collection);
        if (!collection.isEmpty() && volumes.isEmpty())
            throw new CommandException("collection " + collection
                    + " has no volumes; run collection.list to see the available collections");
        VacuumVolumeRequest.Builder request = VacuumVolumeRequest.newBuilder()
                .setGarbageThreshold((float) threshold)
                .setCollection(collection);
        List<String> failures = new ArrayList<>();
        try (ProgressMeter progress =
                reporter.progress("vacuuming", ids.isEmpty() ? "" : "volumes").withTotal(ids.size(), 0)) {
            if (ids.isEmpty()) vacuum(request.build());
            for (long id : ids) {
                if (!admin.lock().confirm()) {
                    failures.add("skipped volume " + id + " and the remaining volumes: "
                            + admin.lock().lossMessage());
                    break;
                }
                try {
                    vacuum(request.setVolumeId((int) id).build());
                } catch (ServerCallException e) {
                    failures.add("volume " + id + ": " + e.getMessage());
                }
                progress.add(1, 0);
            }
        }
        CommandException.throwIfAny(failures);
        if (ids.isEmpty()) volumes.forEach(this::reportIfSkipped);
    }

    private void vacuum(VacuumVolumeRequest request) throws ServerCallException {
        admin.masters().callLeader("vacuum", MasterRpc.LONG_TIMEOUT, stub -> stub.vacuumVolume(request));
    }

    /** Masters leave read-only and under-replicated volumes out of a sweep. */
    private void reportIfSkipped(ReplicatedVolume volume) {
        if (volume.missingReplicas() > 0) {
            reporter.message("skipped volume " + volume.id() + ", which has "
                    + volume.replicas().size() + " of " + volume.placement().replicaCount()
                    + " replicas; run volume.fix.replication first");
        } else if (volume.replicas().stream().anyMatch(VolumeReplica::readOnly)) {
            reporter.message("skipped read-only volume " + volume.id() + "; to vacuum it, run volume.vacuum -volumeId="
                    + volume.id());
        }
    }

    /** Marks replicas persistently. A failure does not stop the others. */
    public void mark(List<VolumeReplica> replicas, Mark mark) throws CommandException {
        List<String> failures = new ArrayList<>();
        int marked = 0;
        for (VolumeReplica replica : replicas) {
            if (!admin.lock().confirm()) {
                failures.add(admin.lock().lossMessage());
                break;
            }
            try {
                mark(replica.volume(), replica.address(), mark);
                marked++;
                reporter.message("volume " + replica.volume() + " on " + replica.address() + " is now " + mark.label);
            } catch (ServerCallException | CommandException e) {
                failures.add(e.getMessage());
            }
        }
        if (!failures.isEmpty())
            throw new CommandException("failed to mark " + (replicas.size() - marked) + " of " + replicas.size()
                    + " replicas: " + String.join("; ", failures));
    }

    private void mark(VolumeId id, ServerAddress server, Mark mark) throws ServerCallException, CommandException {
        admin.servers()
                .volumeServer(
                        "marking volume " + id,
                        server,
                        MasterRpc.SHORT_TIMEOUT,
                        stub -> mark == Mark.WRITABLE
                                ? stub.volumeMarkWritable(VolumeMarkWritableRequest.newBuilder()
                                        .setVolumeId(id.bits())
                                        .build())
                                : stub.volumeMarkReadonly(VolumeMarkReadonlyRequest.newBuilder()
                                        .setVolumeId(id.bits())
                                        .setPersist(true)
                                        .setCanDelete(mark == Mark.READONLY_CAN_DELETE)
                                        .build()));
        VolumeStatusRequest status =
                VolumeStatusRequest.newBuilder().setVolumeId(id.bits()).build();
        boolean readOnly = admin.servers()
                .volumeServer(
                        "status request for volume " + id,
                        server,
                        MasterRpc.SHORT_TIMEOUT,
                        stub -> stub.volumeStatus(status))
                .getIsReadOnly();
        if (readOnly == (mark == Mark.WRITABLE)) {
            throw new CommandException("volume " + id + " on " + server + " was marked but is still "
                    + (readOnly
                            ? "read-only: its disk is low on space, or a scrub found corruption; see the server log"
                            : "writable"));
        }
    }

    /**
     * Scrubs volumes, several servers at a time.
     *
     * @param request the mode of the scrub, without volume ids
     * @param nodes comma-separated servers; empty for all
     * @param ids empty for all volumes
     * @param onResult receives each server's result as it finishes, on the calling thread
     * @return the results, for {@link ServerScrub#requireClean}
     */
    public List<ServerScrub> scrub(
            ScrubVolumeRequest request,
            String nodes,
            List<Long> ids,
            int parallelServers,
            Consumer<ServerScrub> onResult)
            throws CommandException, ServerCallException, InterruptedException {
        ClusterView cluster = admin.masters().cluster();
        if (cluster.servers().isEmpty()) throw new CommandException("the cluster has no volume servers");
        Map<ServerAddress, ScrubVolumeRequest> requests = new LinkedHashMap<>();
        Set<Long> missing = new TreeSet<>(ids);
        for (StorageServer server : ClusterLookup.servers(cluster, nodes)) {
            ScrubVolumeRequest.Builder own = request.toBuilder();
            for (long id : ids) {
                if (cluster.replicas(new VolumeId((int) id)).stream()
                        .noneMatch(replica -> replica.server().equals(server))) continue;
                own.addVolumeIds((int) id);
                missing.remove(id);
            }
            if (ids.isEmpty() || own.getVolumeIdsCount() > 0) requests.put(server.address(), own.build());
        }
        if (!missing.isEmpty()) throw ClusterLookup.notFound(missing, nodes.isEmpty() ? "" : " on " + nodes);
        List<ServerScrub> scrubs = new ArrayList<>();
        try (ExecutorService threads = Executors.newFixedThreadPool(
                        parallelServers, Thread.ofVirtual().factory());
                ProgressMeter progress =
                        reporter.progress("scrubbing", "servers").withTotal(requests.size(), 0)) {
            ExecutorCompletionService<ServerScrub> completed = new ExecutorCompletionService<>(threads);
            requests.forEach((server, own) -> completed.submit(() -> scrub(server, own)));
            try {
                while (scrubs.size() < requests.size()) {
                    scrubs.add(completed.take().get());
                    onResult.accept(scrubs.getLast());
                    progress.add(1, 0);
                }
            } catch (ExecutionException e) {
                throw new IllegalStateException("scrub failed with an unexpected error", e);
            } finally {
                threads.shutdownNow();
            }
        }
        return scrubs;
    }

    private ServerScrub scrub(ServerAddress server, ScrubVolumeRequest request) {
        if (!admin.lock().confirm())
            return ServerScrub.failed(server, admin.lock().lossMessage());
        try {
            return ServerScrub.of(
                    server,
                    admin.servers().volumeServer("scrub", server, SCRUB_TIMEOUT, stub -> stub.scrubVolume(request)));
        } catch (ServerCallException e) {
            return ServerScrub.failed(server, String.valueOf(e.getMessage()));
        }
    }

    /**
     * Reports the maintenance mode of servers, after changing it if requested.
     *
     * @param nodes comma-separated servers; empty for all
     * @param isOn the new mode; empty to leave it unchanged
     */
    public void maintenance(String nodes, Optional<Boolean> isOn) throws CommandException, ServerCallException {
        for (StorageServer server : ClusterLookup.servers(admin.masters().cluster(), nodes)) {
            VolumeServerState state = admin.servers()
                    .volumeServer(
                            "state request",
                            server.address(),
                            MasterRpc.SHORT_TIMEOUT,
                            stub -> stub.getState(GetStateRequest.getDefaultInstance()))
                    .getState();
            if (isOn.isPresent()) {
                SetStateRequest change = SetStateRequest.newBuilder()
                        .setState(state.toBuilder().setMaintenance(isOn.get()))
                        .build();
                state = admin.servers()
                        .volumeServer(
                                "state change",
                                server.address(),
                                MasterRpc.SHORT_TIMEOUT,
                                stub -> stub.setState(change))
                        .getState();
            }
            reporter.message(server + " -> Maintenance mode: " + (state.getMaintenance() ? "yes" : "no"));
        }
    }
}
