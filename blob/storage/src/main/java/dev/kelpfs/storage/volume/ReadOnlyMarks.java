package dev.kelpfs.storage.volume;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import dev.kelpfs.core.ReplicaPlacement;
import dev.kelpfs.core.Ttl;
import dev.kelpfs.storage.files.CodingInfo;
import dev.kelpfs.storage.files.TierObject;
import dev.kelpfs.storage.files.VolumeInfo;
import dev.kelpfs.storage.files.VolumeInfoFile;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Optional;

/**
 * The read-only marks that operators and masters set on a volume, and the info file that persists them. Thread-safe.
 */
final class ReadOnlyMarks {
    private final VolumeContext context;
    private final Path vif;
    private final Ttl ttl;
    private final VolumeHealth health;
    private final Optional<TierObject> tierObject;
    /** The contents of the info file. Written under this object's lock. */
    private volatile VolumeInfo info;

    ReadOnlyMarks(VolumeContext context, Path vif, Ttl ttl, VolumeHealth health, VolumeInfo info) {
        this.context = context;
        this.vif = vif;
        this.ttl = ttl;
        this.health = health;
        this.info = info;
        this.tierObject = Optional.ofNullable(info.tierObject());
    }

    /** See {@link Volume#markReadOnly}. */
    synchronized void set(boolean canDelete, boolean persist) throws IOException {
        ReadOnlyCause cause = canDelete ? ReadOnlyCause.MARKED_CAN_DELETE : ReadOnlyCause.MARKED;
        health.change(state -> state.without(ReadOnlyCause.MARKED)
                .without(ReadOnlyCause.MARKED_CAN_DELETE)
                .with(cause, "marked read-only"));
        if (persist) save(info.withReadOnly(true, canDelete, expireAt()));
    }

    /** See {@link Volume#markWritable}. */
    synchronized ReadOnlyState remove() throws IOException {
        if (info.readOnly()) save(info.withReadOnly(false, false, expireAt()));
        health.deviceWorked();
        return health.change(state -> state.without(ReadOnlyCause.MARKED)
                .without(ReadOnlyCause.MARKED_CAN_DELETE)
                .without(ReadOnlyCause.FROZEN)
                .without(ReadOnlyCause.DEVICE_ERRORS));
    }

    /** See {@link Volume#setFrozen}. */
    void setFrozen(boolean isFrozen) {
        health.change(state ->
                isFrozen ? state.with(ReadOnlyCause.FROZEN, "being moved") : state.without(ReadOnlyCause.FROZEN));
    }

    /** See {@link Volume#markEncoded}. */
    synchronized void markEncoded(CodingInfo coding, int recordVersion, long datBytes, ReplicaPlacement placement)
            throws IOException {
        VolumeInfo encoded = info.withCoding(coding, recordVersion, datBytes, expireAt());
        // Only one shard has the superblock, but every holder must know how much redundancy the volume requires.
        save(placement.replicaCount() > 1 ? encoded.withReplication(placement.toString()) : encoded);
    }

    /** See {@link Volume#saveReplication}. */
    synchronized void saveReplication(ReplicaPlacement placement) throws IOException {
        save(info.withReplication(placement.toString()));
    }

    /** See {@link Volume#info}. */
    VolumeInfo info() {
        return info;
    }

    /** See {@link Volume#tierObject}. */
    Optional<TierObject> tierObject() {
        return tierObject;
    }

    private long expireAt() {
        return ttl.isNone()
                ? 0
                : context.clock().instant().getEpochSecond() + ttl.duration().toSeconds();
    }

    @GuardedBy("this")
    private void save(VolumeInfo changed) throws IOException {
        VolumeInfoFile.write(context.disk(), vif, changed);
        info = changed;
    }
}
