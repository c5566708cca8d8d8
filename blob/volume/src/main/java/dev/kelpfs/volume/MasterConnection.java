package dev.kelpfs.volume;

import dev.kelpfs.core.ServerAddress;
import dev.kelpfs.volume.admin.HeartbeatUpdates;
import dev.kelpfs.volume.heartbeat.HeartbeatEvents;
import dev.kelpfs.volume.heartbeat.HeartbeatLoop;
import dev.kelpfs.volume.metrics.VolumeMetrics;
import java.util.List;
import java.util.Optional;
import java.util.function.BiConsumer;
import org.jspecify.annotations.Nullable;

/**
 * This server's connection to its master. Wraps the heartbeat, and does nothing for a server without masters.
 * Thread-safe.
 */
final class MasterConnection implements HeartbeatUpdates, HeartbeatEvents {
    private final VolumeMetrics metrics;

    /** Written once, after the ports that the heartbeat reports have been bound. */
    private volatile @Nullable HeartbeatLoop heartbeat;

    /** Called when a master accepts this server. Written once, before the heartbeat starts. */
    private volatile Runnable onAccepted = () -> {};

    private volatile String self = "";
    private volatile boolean leaving;

    /** Written once, before the heartbeat starts. */
    private volatile BiConsumer<Long, Boolean> onSettings = (_, _) -> {};

    MasterConnection(VolumeMetrics metrics) {
        this.metrics = metrics;
    }

    /**
     * Sets the heartbeat loop.
     *
     * @param ownAddress the {@code host:port} under which the master lists this server
     */
    void setHeartbeat(String ownAddress, HeartbeatLoop loop) {
        self = ownAddress;
        heartbeat = loop;
    }

    /** Sets the receiver of the volume size limit and of whether to preallocate. */
    void onSettings(BiConsumer<Long, Boolean> action) {
        onSettings = action;
    }

    void onAccepted(Runnable action) {
        onAccepted = action;
    }

    @Override
    public void accepted(ServerAddress master) {
        onAccepted.run();
    }

    /**
     * Returns the {@code host:port} under which the master lists this server, or an empty string before the heartbeat
     * starts.
     */
    String self() {
        return self;
    }

    /** Returns {@link #self()} as an address, or empty before the heartbeat starts. */
    Optional<ServerAddress> address() {
        String own = self;
        return own.isEmpty() ? Optional.empty() : Optional.of(ServerAddress.parse(own));
    }

    @Override
    public void volumesChanged() {
        HeartbeatLoop loop = heartbeat;
        if (loop != null) loop.volumesChanged();
    }

    /** Deregisters from the master. Idempotent. */
    @Override
    public void leave() {
        leaving = true;
        HeartbeatLoop loop = heartbeat;
        if (loop != null) loop.close();
    }

    /** Returns whether the server has started to deregister. */
    boolean isLeaving() {
        return leaving;
    }

    /** Returns all known masters, starting with those from the command line. Empty before the heartbeat starts. */
    List<ServerAddress> masters() {
        HeartbeatLoop loop = heartbeat;
        return loop == null ? List.of() : loop.masters();
    }

    /**
     * Returns the known masters that belong to this server's cluster or run SeaweedFS. Empty before the heartbeat
     * starts.
     */
    List<ServerAddress> ownMasters() {
        HeartbeatLoop loop = heartbeat;
        return loop == null ? List.of() : loop.ownMasters();
    }

    /**
     * Returns an operator-facing message if this server is currently rejecting a leader from another cluster, otherwise
     * an empty string.
     */
    String rejection() {
        HeartbeatLoop loop = heartbeat;
        return loop == null ? "" : loop.rejection();
    }

    /** Returns the master with which this server is currently registered. */
    Optional<ServerAddress> master() {
        HeartbeatLoop loop = heartbeat;
        return loop == null ? Optional.empty() : loop.master();
    }

    @Override
    public void settings(long volumeSizeLimitBytes, boolean preallocate) {
        onSettings.accept(volumeSizeLimitBytes, preallocate);
    }

    @Override
    public void lost(ServerAddress master) {
        metrics.masterLost(master.toString());
    }
}
