package dev.kelpfs.client;

import dev.kelpfs.core.FileId;
import dev.kelpfs.core.ServerAddress;
import dev.kelpfs.core.VolumeId;
import dev.kelpfs.rpc.GrpcStatusText;
import dev.kelpfs.rpc.RpcChannels;
import dev.kelpfs.wire.volume.BatchDeleteRequest;
import dev.kelpfs.wire.volume.DeleteResult;
import dev.kelpfs.wire.volume.VolumeServerGrpc;
import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;

/**
 * Deletes files in batches: each server receives one request per {@value #MAX_BATCH} files, and all servers are called
 * concurrently. Chunked files, and files on servers that do not support or permit batch deletes, are deleted
 * individually. Thread-safe; every call blocks.
 *
 * <p>Source: docs/protocol/volume-server.md, Batch deletes.
 */
final class BatchDeleter {
    private static final int MAX_BATCH = 1000;
    private static final int UNCHANGED = 304;
    private static final int ACCEPTED = 202;
    private static final int NOT_FOUND = 404;
    private static final int HAS_CHUNKS = 406;

    private final MasterClient masters;
    private final FileDeletes single;
    private final VolumeServerClient volumes;
    private final RpcChannels channels;
    private final ClientOptions options;
    private final Executor threads;

    BatchDeleter(
            MasterClient masters,
            FileDeletes single,
            VolumeServerClient volumes,
            RpcChannels channels,
            ClientOptions options,
            Executor threads) {
        this.masters = masters;
        this.single = single;
        this.volumes = volumes;
        this.channels = channels;
        this.options = options;
        this.threads = threads;
    }

    /**
     * The delete status of one file, in order of increasing severity. The most severe status across all replicas wins.
     */
    private enum DeleteStatus {
        MISSING,
        DELETED,
        ONE_BY_ONE,
        FAILED
    }

    /** Collects the results from all servers. Thread-safe. */
    private static final class DeleteStatuses {
        private final Map<FileId, DeleteStatus> verdicts = new ConcurrentHashMap<>();
        private final Map<FileId, String> reasons = new ConcurrentHashMap<>();

        void add(FileId id, DeleteStatus verdict, String reason) {
            verdicts.merge(id, verdict, (one, other) -> one.compareTo(other) >= 0 ? one : other);
            if (verdict == DeleteStatus.FAILED) reasons.put(id, reason);
        }
    }

    /** Deletes the files and returns one outcome per distinct id, in input order. */
    List<DeleteOutcome> delete(Collection<FileId> ids) throws KelpException {
        Set<FileId> distinctIds = new LinkedHashSet<>(ids);
        if (volumes.isThroughFiler())
            return distinctIds.stream().map(this::deleteIndividually).toList();
        DeleteStatuses verdicts = new DeleteStatuses();
        Map<Location, List<FileId>> byServer = byServer(distinctIds, verdicts);
        List<CompletableFuture<Void>> running = new ArrayList<>();
        byServer.forEach((server, files) ->
                running.add(CompletableFuture.runAsync(() -> deleteAt(server, files, verdicts), threads)));
        CompletableFuture.allOf(running.toArray(CompletableFuture[]::new)).join();
        List<DeleteOutcome> outcomes = new ArrayList<>();
        for (FileId id : distinctIds) outcomes.add(outcome(id, verdicts));
        return outcomes;
    }

    private Map<Location, List<FileId>> byServer(Set<FileId> ids, DeleteStatuses verdicts) throws KelpException {
        Set<VolumeId> volumeIds = new LinkedHashSet<>();
        ids.forEach(id -> volumeIds.add(id.volume()));
        // Always query the masters: cached locations may be stale, and a server that no longer has a volume would
        // report its files as missing.
        MasterClient.VolumeLookup lookup = masters.locateAll(volumeIds);
        Map<Location, List<FileId>> byServer = new LinkedHashMap<>();
        for (FileId id : ids) {
            String unavailable = lookup.unavailable().get(id.volume());
            if (unavailable != null) verdicts.add(id, DeleteStatus.FAILED, unavailable);
            for (Location server : lookup.found().getOrDefault(id.volume(), List.of())) {
                byServer.computeIfAbsent(server, same -> new ArrayList<>()).add(id);
            }
        }
        return byServer;
    }

    private void deleteAt(Location server, List<FileId> ids, DeleteStatuses verdicts) {
        for (int from = 0; from < ids.size(); from += MAX_BATCH) {
            List<FileId> part = ids.subList(from, Math.min(ids.size(), from + MAX_BATCH));
            BatchDeleteRequest.Builder request = BatchDeleteRequest.newBuilder();
            part.forEach(id -> request.addFileIds(id.toString()));
            try {
                List<DeleteResult> results = VolumeServerGrpc.newBlockingStub(channels.to(grpc(server)))
                        .withDeadlineAfter(options.requestTimeout().toMillis(), TimeUnit.MILLISECONDS)
                        .batchDelete(request.build())
                        .getResultsList();
                for (int i = 0; i < part.size(); i++) {
                    if (i < results.size()) addResult(part.get(i), results.get(i), server, verdicts);
                    else
                        verdicts.add(
                                part.get(i), DeleteStatus.FAILED, server.url() + " returned no result for this file");
                }
            } catch (StatusRuntimeException e) {
                Status.Code code = e.getStatus().getCode();
                boolean unsupported = code == Status.Code.UNIMPLEMENTED || code == Status.Code.PERMISSION_DENIED;
                String reason = server.url() + " failed: " + GrpcStatusText.of(e.getStatus());
                part.forEach(
                        id -> verdicts.add(id, unsupported ? DeleteStatus.ONE_BY_ONE : DeleteStatus.FAILED, reason));
            }
        }
    }

    private static void addResult(FileId id, DeleteResult result, Location server, DeleteStatuses verdicts) {
        switch (result.getStatus()) {
            case ACCEPTED, UNCHANGED -> verdicts.add(id, DeleteStatus.DELETED, "");
            case NOT_FOUND -> verdicts.add(id, DeleteStatus.MISSING, "");
            case HAS_CHUNKS -> verdicts.add(id, DeleteStatus.ONE_BY_ONE, "");
            default ->
                verdicts.add(
                        id,
                        DeleteStatus.FAILED,
                        server.url() + " returned " + result.getStatus() + ": " + result.getError());
        }
    }

    private DeleteOutcome outcome(FileId id, DeleteStatuses verdicts) {
        return switch (verdicts.verdicts.getOrDefault(id, DeleteStatus.MISSING)) {
            case MISSING -> new DeleteOutcome.Missing(id);
            case DELETED -> new DeleteOutcome.Deleted(id);
            case FAILED -> new DeleteOutcome.Failed(id, verdicts.reasons.getOrDefault(id, ""));
            case ONE_BY_ONE -> deleteIndividually(id);
        };
    }

    private DeleteOutcome deleteIndividually(FileId id) {
        try {
            return single.delete(id) ? new DeleteOutcome.Deleted(id) : new DeleteOutcome.Missing(id);
        } catch (KelpException e) {
            return new DeleteOutcome.Failed(id, String.valueOf(e.getMessage()));
        }
    }

    private ServerAddress grpc(Location server) {
        String http = volumes.addressOf(server);
        int colon = http.lastIndexOf(':');
        return new ServerAddress(
                http.substring(0, colon), Integer.parseInt(http.substring(colon + 1)), server.grpcPort());
    }
}
