package dev.kelpfs.master.growth;

import dev.kelpfs.core.VolumeId;
import dev.kelpfs.master.topology.NodeLocation;
import dev.kelpfs.wire.volume.AllocateVolumeRequest;
import java.io.IOException;

/** Creates and deletes volumes on servers. Calls block, but only briefly. Thread-safe. */
public interface VolumeCreator {
    /**
     * Creates a volume on a server.
     *
     * @throws IOException if the server was unreachable or rejected the request; the message names the server and the
     *     cause
     */
    void create(NodeLocation server, AllocateVolumeRequest request) throws IOException;

    /**
     * Checks that a server responds.
     *
     * @throws IOException if it does not respond in time; the message names the server and the cause
     */
    void checkReachable(NodeLocation server) throws IOException;

    /** Deletes a newly created volume that is still empty. */
    void remove(NodeLocation server, VolumeId volume) throws IOException;
}
