package dev.kelpfs.filesystem.data;

import dev.kelpfs.chunks.ChunkWriter;
import dev.kelpfs.chunks.ContentCommit;
import dev.kelpfs.chunks.WritePlan;
import dev.kelpfs.chunks.WriteSpec;
import dev.kelpfs.chunks.WriteSpec.Inlining;
import dev.kelpfs.chunks.WrittenContent;
import dev.kelpfs.core.EpochNanos;
import dev.kelpfs.core.Ttl;
import dev.kelpfs.entry.EntryPath;
import dev.kelpfs.namespace.Namespace;
import dev.kelpfs.namespace.rules.PathPlacement;
import dev.kelpfs.wire.filer.FileChunk;
import java.io.IOException;
import java.io.InputStream;
import java.time.InstantSource;
import java.util.Collection;
import java.util.List;

/**
 * Writes files for the in-process filer, whether they arrive over HTTP, gRPC or a gateway. Options that the caller
 * leaves unset come from the path rules. Thread-safe.
 */
public final class FileWriter {
    /** Configuration files are stored inline in their entries, so that they can be read without volume servers. */
    private static final EntryPath CONFIG_DIRECTORY = EntryPath.parse("/etc");

    /**
     * The defaults for paths without rules.
     *
     * @param chunkBytes the maximum chunk size
     * @param inlineBelowBytes files smaller than this are stored inline in their entries; 0 disables inlining
     * @param encryptsData whether chunks are encrypted, with keys stored only in the entries
     */
    public record Settings(int chunkBytes, int inlineBelowBytes, boolean encryptsData) {}

    private final ChunkWriter chunks;
    private final Namespace namespace;
    private final PathPlacement placement;
    private final Settings settings;
    private final InstantSource clock;
    private final EncryptedPaths encrypted;

    /** Selects the paths whose data is encrypted regardless of the settings. */
    @FunctionalInterface
    public interface EncryptedPaths {
        boolean contains(EntryPath path) throws IOException;
    }

    public FileWriter(
            ChunkWriter chunks, Namespace namespace, PathPlacement placement, Settings settings, InstantSource clock) {
        this(chunks, namespace, placement, settings, clock, _ -> false);
    }

    private FileWriter(
            ChunkWriter chunks,
            Namespace namespace,
            PathPlacement placement,
            Settings settings,
            InstantSource clock,
            EncryptedPaths encrypted) {
        this.encrypted = encrypted;
        this.chunks = chunks;
        this.namespace = namespace;
        this.placement = placement;
        this.settings = settings;
        this.clock = clock;
    }

    /** Returns a writer for the same files that encrypts their data. */
    public FileWriter encrypting() {
        return encrypting(_ -> true);
    }

    /** Returns a writer for the same files that also encrypts the data of some paths. */
    public FileWriter encrypting(EncryptedPaths paths) {
        return new FileWriter(
                chunks,
                namespace,
                placement,
                settings,
                clock,
                path -> encrypted.contains(path) || paths.contains(path));
    }

    /** Returns the filer's clock. */
    public InstantSource clock() {
        return clock;
    }

    /**
     * Stores a file's content, then writes the entry that references it.
     *
     * @param path the file's path, whose rules apply to the data
     * @param in read to the end by the calling thread; the caller closes it
     * @param step writes the entry; if it is rejected, the content is deleted
     * @throws IOException if reading the stream or storing the content or entry fails
     */
    public <P, T, X extends Exception> T write(
            EntryPath path,
            InputStream in,
            WriteSpec spec,
            ContentCommit.Preparation<P> preparation,
            ContentCommit.Step<P, T, X> step)
            throws X, IOException {
        return chunks.write(in, plan(path, spec), preparation, step);
    }

    /**
     * Stores one part of a multipart file, whose entry is written later. If writing the entry fails, the caller must
     * {@link #discard} the part.
     */
    public WrittenContent store(EntryPath path, InputStream in, WriteSpec spec) throws IOException {
        return chunks.write(in, plan(path, spec));
    }

    /** Stores an in-memory part of a file as a single chunk, on the calling thread. */
    public FileChunk store(EntryPath path, byte[] piece, WriteSpec spec) throws IOException {
        return chunks.write(piece, plan(path, spec));
    }

    /** Returns the data chunks that a manifest lists, at any depth. */
    public List<FileChunk> listedIn(FileChunk manifest) throws IOException {
        return chunks.manifests().resolve(List.of(manifest), 0, Long.MAX_VALUE);
    }

    /** Deletes data that no entry references. */
    public void discard(Collection<FileChunk> unused) {
        chunks.discard(unused);
    }

    private WritePlan plan(EntryPath path, WriteSpec spec) throws IOException {
        Ttl ttl = spec.ttl().isPresent() ? spec.ttl().get() : namespace.dataTtl(path);
        int chunkBytes = spec.chunkBytes() > 0 ? spec.chunkBytes() : settings.chunkBytes;
        boolean isSynced = spec.synced().orElseGet(() -> placement.rule(path).getFsync());
        return WritePlan.of(
                        placement.of(path, ttl, spec.place()),
                        spec.modifiedNanos() > 0 ? spec.modifiedNanos() : nowNanos())
                .at(spec.offset())
                .expecting(spec.expectedBytes())
                .withRunningDigests(spec.runningDigests())
                .inliningBelow(inlineBelowBytes(path, spec))
                .withFormat(new WritePlan.Format(
                        chunkBytes,
                        spec.mime(),
                        settings.encryptsData || spec.encrypted() || encrypted.contains(path),
                        isSynced));
    }

    private int inlineBelowBytes(EntryPath path, WriteSpec spec) {
        if (spec.inlining() == Inlining.NONE) return 0;
        if (spec.inlining() == Inlining.WANTED || path.isBelow(CONFIG_DIRECTORY)) return WriteSpec.MAX_INLINE_BYTES;
        // An explicit placement means that the caller wants the data on volume servers, not inline.
        if (!spec.place().equals(WriteSpec.Place.ANY)) return 0;
        return Math.min(WriteSpec.MAX_INLINE_BYTES, settings.inlineBelowBytes);
    }

    private long nowNanos() {
        return EpochNanos.now(clock);
    }
}
