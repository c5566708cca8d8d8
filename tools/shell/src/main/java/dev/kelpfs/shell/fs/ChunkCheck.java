package dev.kelpfs.shell.fs;

import dev.kelpfs.admin.client.MasterRpc;
import dev.kelpfs.admin.client.ServerCallException;
import dev.kelpfs.core.FileId;
import dev.kelpfs.core.ServerAddress;
import dev.kelpfs.core.VolumeId;
import dev.kelpfs.entry.ChunkIds;
import dev.kelpfs.rpc.ErrorCode;
import dev.kelpfs.shell.command.ShellSession;
import dev.kelpfs.wire.filer.FileChunk;
import dev.kelpfs.wire.master.Location;
import dev.kelpfs.wire.master.LookupVolumeRequest;
import dev.kelpfs.wire.volume.VolumeNeedleStatusRequest;
import dev.kelpfs.wire.volume.VolumeNeedleStatusResponse;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;

/** Verifies that a chunk exists on every replica of its volume. Use one instance per command. Thread-safe. */
public final class ChunkCheck {
    private final ShellSession session;
    private final Map<VolumeId, List<ServerAddress>> holders = new ConcurrentHashMap<>();

    public ChunkCheck(ShellSession session) {
        this.session = session;
    }

    /**
     * Checks a chunk on every replica of its volume.
     *
     * @return a description of the problem, or empty if all replicas have the chunk
     * @throws ServerCallException if the masters are unreachable
     */
    public Optional<String> problem(FileChunk chunk) throws ServerCallException {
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
        try {
            VolumeNeedleStatusResponse status = session.admin()
                    .servers()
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
        }
    }

    private boolean isReadable(FileId id) throws ServerCallException {
        try {
            return session.admin().filer().client().data().isStored(id);
        } catch (IOException e) {
            return false;
        }
    }

    private List<ServerAddress> holders(VolumeId volume) throws ServerCallException {
        List<ServerAddress> cached = holders.get(volume);
        if (cached != null) return cached;
        LookupVolumeRequest request = LookupVolumeRequest.newBuilder()
                .addVolumeOrFileIds(volume.toString())
                .build();
        List<ServerAddress> found = session
                .admin()
                .masters()
                .callLeader("lookup of volume " + volume, MasterRpc.SHORT_TIMEOUT, stub -> stub.lookupVolume(request))
                .getVolumeIdLocationsList()
                .stream()
                .flatMap(entry -> entry.getLocationsList().stream())
                .map(ChunkCheck::address)
                .toList();
        holders.put(volume, found);
        return found;
    }

    private static ServerAddress address(Location location) {
        return ServerAddress.parse(location.getUrl(), location.getGrpcPort());
    }
}
