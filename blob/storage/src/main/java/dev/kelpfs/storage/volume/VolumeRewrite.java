package dev.kelpfs.storage.volume;

import dev.kelpfs.core.EpochNanos;
import dev.kelpfs.disk.Disk;
import dev.kelpfs.disk.DiskFile;
import dev.kelpfs.storage.files.Superblock;
import dev.kelpfs.storage.files.VolumeFiles;
import dev.kelpfs.storage.index.NeedleIndex;
import dev.kelpfs.storage.needle.RecordVersion;
import dev.kelpfs.storage.repair.DroppedRecordCheck;
import java.io.IOException;
import java.nio.ByteBuffer;

/**
 * A handle for the holder of a volume's rewrite lock. Gives access to the current files, which stay open until the
 * handle is closed, and allows replacing them. The volume remains readable and writable. May be used from any thread,
 * but not concurrently.
 */
public final class VolumeRewrite implements AutoCloseable {
    private final Volume volume;
    private final VolumeContext context;
    private final FileGeneration source;
    private final RewriteOwner rewriter;

    VolumeRewrite(Volume volume, VolumeContext context, FileGeneration source, RewriteOwner rewriter) {
        this.volume = volume;
        this.context = context;
        this.source = source;
        this.rewriter = rewriter;
    }

    /**
     * The end offsets of the volume's files.
     *
     * @param datEnd the offset of the next record
     * @param idxEnd the offset of the next index row
     */
    public record Ends(long datEnd, long idxEnd) {}

    RewriteOwner rewriter() {
        return rewriter;
    }

    public Volume volume() {
        return volume;
    }

    public VolumeFiles files() {
        return volume.files();
    }

    public Disk disk() {
        return context.disk();
    }

    /** Returns the current data file. */
    public DiskFile dat() {
        return source.dat;
    }

    /** Returns the current index file. */
    public DiskFile idx() {
        return source.idx;
    }

    /** Returns the current index, which changes as the volume is written. */
    public NeedleIndex index() {
        return source.index;
    }

    public RecordVersion version() {
        return source.version;
    }

    /** Returns the wall-clock time in nanoseconds since the epoch. */
    public long nowEpochNanos() {
        return EpochNanos.now(context.clock());
    }

    /** Returns the superblock for the new data file: the old one with the revision incremented. */
    public ByteBuffer newSuperblock() {
        return Superblock.vacuumed(source.version, volume.placement(), volume.ttl(), source.revision)
                .encode();
    }

    /**
     * Starts a search for live records that would be missing from the new files.
     *
     * @param ends the end offsets of the current files when the copy began
     * @param readListener notified of the size of each read
     */
    public DroppedRecordCheck checkDroppedRecords(Ends ends, DroppedRecordCheck.ReadListener readListener)
            throws IOException {
        long firstRecord = Superblock.read(source.dat, source.datPath).firstRecordAt(source.version);
        return new DroppedRecordCheck(
                source.dat,
                source.version,
                source.index,
                files(),
                firstRecord <= ends.datEnd() ? firstRecord : Superblock.BYTES,
                ends.datEnd(),
                readListener);
    }

    /** Creates an empty index for the new files. */
    public RewrittenIndex newIndex() {
        return new RewrittenIndex(new NeedleIndex(context.random().nextLong()));
    }

    /**
     * Returns the end offsets of the current files. All records before them are fully written and indexed. Waits only
     * for an append in progress.
     */
    public Ends ends() throws IOException {
        return withWriteLock(() -> {
            AppendLog log = volume.log();
            return new Ends(log.datEnd(), log.idxEnd());
        });
    }

    /** Runs the work with appends and deletions blocked. The work should be brief. */
    public <T> T withWriteLock(DiskWork<T> work) throws IOException {
        return volume.withWriteLock(work);
    }

    /** Runs a read of the current files and reports any device failure to the volume. */
    public <T> T guarded(DiskWork<T> work) throws IOException {
        return volume.guarded(work);
    }

    /**
     * Switches all subsequent appends, deletions and lookups to the new files; in-flight reads finish on the old ones.
     * The caller must hold the write lock, and both sets of files must hold the same needles. The volume takes
     * ownership of the new files and index.
     */
    public void replace(DiskFile dat, DiskFile idx, RewrittenIndex index, Ends ends) {
        int revision = source.revision + 1 & 0xffff;
        FileGeneration next = new FileGeneration(
                dat, idx, source.datPath, index.index(), source.version, revision, context.diskThreads());
        volume.replace(next, index.counters(), ends.datEnd(), ends.idxEnd());
    }

    /** Makes the volume read-only because only some of its files were replaced. */
    public void markHalfSwapped(String reason) {
        volume.disableWrites(ReadOnlyCause.HALF_VACUUMED, reason);
    }

    /** Releases the lock. */
    @Override
    public void close() {
        source.releaseAndClose();
        volume.rewriteEnded();
    }
}
