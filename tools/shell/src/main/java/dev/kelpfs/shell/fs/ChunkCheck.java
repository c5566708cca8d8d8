package dev.kelpfs.shell.fs;

import dev.kelpfs.admin.Admin;
import dev.kelpfs.admin.MasterRpc;
import dev.kelpfs.admin.ServerCallException;
import dev.kelpfs.core.FileId;
import dev.kelpfs.core.ServerAddress;
import dev.kelpfs.core.VolumeId;
import dev.kelpfs.entry.ChunkIds;
import dev.kelpfs.rpc.ErrorCode;
import dev.kelpfs.wire.filer.FileChunk;
import dev.kelpfs.wire.volume.VolumeNeedleStatusRequest;
import dev.kelpfs.wire.volume.VolumeNeedleStatusResponse;
import io.grpc.Status;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Semaphore;

/** Verifies that a chunk exists on every replica of its volume. Use one instance per command. Thread-safe. */
public final class ChunkCheck {
    static final int DEFAULT_CONCURRENCY = 128;

    private final Admin admin;
    private final int concurrency;
    private final Map<ServerAddress, Semaphore> slots = new ConcurrentHashMap<>();
    private final Map<VolumeId, List<ServerAddress>> holders = new ConcurrentHashMap<>();

    public ChunkCheck(Admin admin) {
        this(admin, DEFAULT_CONCURRENCY);
    }

    /** Creates a check that sends at most {@code concurrency} concurrent requests to each volume server. */
    ChunkCheck(Admin admin, int concurrency) {
        this.admin = admin;
        this.concurrency = concurrency;
    }

    /**
     * Checks a chunk on every replica of its volume.
     *
     * @return a description of the problem, or empty if all replicas have the chunk
     * @throws ServerCallException if the masters are unreachable
     */
    private Optional<String> problem(FileChunk chunk) throws ServerCallException {
        Optional<FileId> id = ChunkIds.of(chunk);
        if (id.isEmpty()) return Optional.of("invalid file id \"" + chunk.getFileId() + "\"");
        List<ServerAddress> servers = holders(id.get().volume());
        if (servers.isEmpty())
            return Optional.of(
                    "chunk " + id.get() + ": no server has volume " + id.get().volume());
        for (ServerAddress server : servers) {
            Optional<String> problem = problem(id.get(), server);
            if (problem.isPresent()) return problem;
        }
        return Optional.empty();
    }

    private Optional<String> problem(FileId id, ServerAddress server) throws ServerCallException {
        VolumeNeedleStatusRequest request = VolumeNeedleStatusRequest.newBuilder()
                .setVolumeId(id.volume().bits())
                .setNeedleId(id.key().bits())
                .build();
        Semaphore free = slots.computeIfAbsent(server, _ -> new Semaphore(concurrency));
        // Bounded by the timeouts of the requests that hold the slots.
        free.acquireUninterruptibly();
        try {
            VolumeNeedleStatusResponse status = admin.servers()
                    .volumeServer(
                            "status request for chunk " + id,
                            server,
                            MasterRpc.SHORT_TIMEOUT,
                            stub -> stub.volumeNeedleStatus(request));
            if (status.getCookie() == id.cookie().bits()) return Optional.empty();
            return Optional.of("chunk " + id + " on " + server + " belongs to a different file: its cookie is "
                    + Integer.toHexString(status.getCookie()));
        } catch (ServerCallException e) {
            String reason = String.valueOf(e.getMessage());
            // Erasure-coded volumes do not support needle status requests, so read the chunk instead.
            return ErrorCode.of(e) == ErrorCode.VOLUME_NOT_FOUND && isReadable(id)
                    ? Optional.empty()
                    : Optional.of(reason);
        } finally {
            free.release();
        }
    }

    private boolean isReadable(FileId id) throws ServerCallException {
        try {
            return admin.filer().client().data().isStored(id);
        } catch (IOException e) {
            return false;
        }
    }

    private List<ServerAddress> holders(VolumeId volume) throws ServerCallException {
        List<ServerAddress> cached = holders.get(volume);
        if (cached != null) return cached;
        List<ServerAddress> found = List.of();
        try {
            found = admin.masters().locate(volume, "");
        } catch (ServerCallException e) {
            if (e.code() != Status.Code.NOT_FOUND) throw e;
        }
        holders.put(volume, found);
        return found;
    }

    /** Returns the problem of the first chunk that has one. */
    Optional<String> firstProblem(List<FileChunk> chunks) throws ServerCallException {
        for (FileChunk chunk : chunks) {
            Optional<String> problem = problem(chunk);
            if (problem.isPresent()) return problem;
        }
        return Optional.empty();
    }
}
