package dev.kelpfs.volume.admin;

import static dev.kelpfs.volume.grpc.CallResponses.failed;

import dev.kelpfs.disk.Disk;
import dev.kelpfs.wire.volume.VolumeServerState;
import io.grpc.StatusException;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;

/**
 * Tracks whether this server is in maintenance mode, in which it rejects gRPC calls that modify volumes; HTTP reads and
 * writes continue. Persisted in {@code state.pb} as a serialized {@code VolumeServerState}. Thread-safe.
 */
public final class MaintenanceState {
    private static final String FILE = "state.pb";

    private final Disk disk;
    private final Path path;
    /** Written only while synchronized on {@code this}. */
    private volatile VolumeServerState state;

    private MaintenanceState(Disk disk, Path path, VolumeServerState state) {
        this.disk = disk;
        this.path = path;
        this.state = state;
    }

    /**
     * Loads the state.
     *
     * @param directory the directory that contains the state file
     * @throws IOException if the file exists but is unreadable, since the server may be in maintenance mode
     */
    public static MaintenanceState open(Disk disk, Path directory) throws IOException {
        Path path = directory.resolve(FILE);
        if (!disk.exists(path)) return new MaintenanceState(disk, path, VolumeServerState.getDefaultInstance());
        try {
            return new MaintenanceState(disk, path, VolumeServerState.parseFrom(disk.read(path, 1 << 10)));
        } catch (IOException e) {
            throw new IOException(
                    "cannot parse " + path + " (" + e.getMessage() + "); delete it to clear maintenance mode", e);
        }
    }

    VolumeServerState current() {
        return state;
    }

    /**
     * Replaces the state.
     *
     * @param requested the new state, whose version must match the current version (optimistic locking) so that
     *     administrators do not overwrite each other's changes
     */
    synchronized VolumeServerState change(VolumeServerState requested) throws StatusException, IOException {
        if (requested.getVersion() != state.getVersion()) {
            throw failed("version mismatch: the state is at version " + Integer.toUnsignedString(state.getVersion())
                    + ", but the request expected " + Integer.toUnsignedString(requested.getVersion())
                    + "; fetch the state and retry");
        }
        VolumeServerState next =
                requested.toBuilder().setVersion(state.getVersion() + 1).build();
        disk.replace(path, ByteBuffer.wrap(next.toByteArray()));
        state = next;
        return next;
    }

    /** Throws if the server is in maintenance mode. Called before modifying volumes. */
    void checkNotInMaintenance() throws StatusException {
        if (state.getMaintenance())
            throw failed("this server is in maintenance mode; disable it with volumeServer.state -maintenanceOff");
    }
}
