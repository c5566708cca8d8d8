package dev.kelpfs.master.ids;

import dev.kelpfs.consensus.state.ApplyResult;
import dev.kelpfs.consensus.state.MasterState;
import dev.kelpfs.consensus.state.NotCommittedException;
import dev.kelpfs.consensus.state.StateCommands;
import dev.kelpfs.consensus.state.StateLog;
import dev.kelpfs.core.VolumeId;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.atomic.AtomicLong;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Allocates volume ids. Each id is committed to the replicated state before use. Thread-safe. */
public final class VolumeIds {
    private static final Logger LOG = LoggerFactory.getLogger(VolumeIds.class);
    private static final int JUMP_IDS = 1000;
    /** Larger volume ids in heartbeats are ignored, because skipping past them would nearly exhaust the id space. */
    private static final long MAX_USABLE_ID = 0xffff_ffffL - (1 << 20);

    private final StateLog log;
    /** The highest volume id reserved or seen in a heartbeat; new ids start above it. */
    private final AtomicLong highWaterMark;

    private final HighWaterMarkAdvance markAdvance;
    private volatile boolean sawForeign;

    public VolumeIds(StateLog log) {
        this.log = log;
        this.highWaterMark = new AtomicLong(log.read(MasterState::highestVolumeId));
        this.markAdvance = new HighWaterMarkAdvance(
                "Volume ids",
                log,
                MasterState::highestVolumeId,
                floor -> StateCommands.reserveVolumeIds(JUMP_IDS, floor));
    }

    /**
     * Reserves consecutive ids and waits for the commit.
     *
     * @throws NotCommittedException if the reservation was not committed or the ids are exhausted
     */
    public List<VolumeId> reserve(int count) throws NotCommittedException, InterruptedException {
        ApplyResult applied;
        try {
            applied = log.propose(StateCommands.reserveVolumeIds(count, highWaterMark.get()))
                    .get();
        } catch (ExecutionException e) {
            if (e.getCause() instanceof NotCommittedException known) throw known;
            throw new IllegalStateException("unexpected state log failure", e);
        }
        if (applied instanceof ApplyResult.VolumeIdsReserved(long first, int reserved)) {
            highWaterMark.accumulateAndGet(first + reserved - 1, Math::max);
            List<VolumeId> ids = new ArrayList<>();
            for (long id = first; id < first + reserved; id++) ids.add(new VolumeId((int) id));
            return ids;
        }
        throw new NotCommittedException(
                applied instanceof ApplyResult.Rejected(var reason)
                        ? reason
                        : "failed to reserve volume ids: " + applied);
    }

    /** Records a volume id reported in a heartbeat. */
    public void observe(int volumeId) {
        long id = Integer.toUnsignedLong(volumeId);
        long before = highWaterMark.get();
        if (id <= before || id > MAX_USABLE_ID) return;
        // A heartbeat can report many unknown ids. The CAS winner advances the mark; the other callers retry against
        // the new value.
        if (!highWaterMark.compareAndSet(before, id + JUMP_IDS)) {
            observe(volumeId);
            return;
        }
        sawForeign = true;
        LOG.warn(
                "A volume server reported volume {}, which is above the highest allocated id ({}): the master"
                        + " state is older than the volumes, or the volumes belong to another cluster. New ids start above {}",
                id,
                before,
                id + JUMP_IDS);
        skip(id);
    }

    /**
     * Skips 1000 ids so that new ids cannot collide with ids that a server holds but has not reported yet.
     *
     * @param floor exclusive lower bound for new ids
     */
    public void skip(long floor) {
        markAdvance.advanceAbove(floor);
    }

    /**
     * Waits until the committed high-water mark is above all ids reported in heartbeats, so that the next leader cannot
     * allocate them either.
     *
     * @return false if the mark could not be committed
     */
    public boolean awaitReportedIdsCommitted() throws InterruptedException {
        return markAdvance.awaitCommitted(highWaterMark.get());
    }

    /** Returns whether any heartbeat has reported a volume id that this cluster never allocated. */
    public boolean hasSeenForeignVolumes() {
        return sawForeign;
    }
}
