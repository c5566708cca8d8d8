package dev.kelpfs.volume.copy;

import static dev.kelpfs.volume.grpc.CallResponses.failed;
import static dev.kelpfs.volume.grpc.CallResponses.volumeNotFound;

import dev.kelpfs.core.CollectionName;
import dev.kelpfs.core.VolumeId;
import dev.kelpfs.disk.Disk;
import dev.kelpfs.disk.Disk.Open;
import dev.kelpfs.disk.DiskFile;
import dev.kelpfs.storage.Store;
import dev.kelpfs.storage.files.Tombstones;
import dev.kelpfs.storage.files.VolumeName;
import dev.kelpfs.storage.volume.PinnedFiles;
import dev.kelpfs.storage.volume.Volume;
import dev.kelpfs.wire.volume.CopyFileRequest;
import io.grpc.StatusException;
import java.io.IOException;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.Optional;
import java.util.regex.Pattern;

/**
 * A volume file being copied by another server. It stays readable until closed, even if the volume is vacuumed or
 * unmounted.
 *
 * @param bytes its length when it was opened
 */
record SourceFile(DiskFile file, long bytes, long modifiedEpochSeconds, AutoCloseable pin) implements AutoCloseable {
    /** Revision value that matches any compaction revision. */
    private static final int ANY_REVISION = -1;

    private static final int REVISION_MASK = 0xffff;
    private static final Pattern SUFFIX = Pattern.compile("\\.[A-Za-z0-9]+");

    /**
     * Opens the requested file.
     *
     * @return empty if the file does not exist and the request tolerates a missing file
     * @throws StatusException if the requested file cannot be copied
     */
    static Optional<SourceFile> open(Store store, Disk disk, CopyFileRequest request)
            throws StatusException, IOException {
        if (!SUFFIX.matcher(request.getExt()).matches()) {
            throw failed("extension must be a dot followed by letters or digits, got \"" + request.getExt() + "\"");
        }
        VolumeId id = new VolumeId(request.getVolumeId());
        try {
            return Optional.of(
                    request.getIsEcVolume()
                            ? ofErasureCoded(store, disk, name(request.getCollection(), id), request.getExt())
                            : ofMounted(store, disk, id, request));
        } catch (NoSuchFileException e) {
            if (request.getIgnoreSourceFileNotFound() || (!request.getIsEcVolume() && request.getStopOffset() == 0))
                return Optional.empty();
            throw volumeNotFound(
                    request.getIsEcVolume()
                            ? "not found ec volume id " + id + ": no file " + e.getFile()
                            : "volume " + id + " has no file " + e.getFile());
        }
    }

    private static VolumeName name(String collection, VolumeId id) throws StatusException {
        try {
            return new VolumeName(new CollectionName(collection), id);
        } catch (IllegalArgumentException e) {
            throw failed(String.valueOf(e.getMessage()));
        }
    }

    private static SourceFile ofErasureCoded(Store store, Disk disk, VolumeName name, String suffix)
            throws IOException {
        // A regular replica on another disk has an info file too, which may name an earlier encoder run.
        Optional<Path> besideShards = store.file(name, ".ecx")
                .map(index -> index.resolveSibling(name + suffix))
                .filter(path -> suffix.equals(".vif") && disk.exists(path));
        return onDisk(
                disk,
                besideShards
                        .or(() -> store.file(name, suffix))
                        .orElseThrow(() -> new NoSuchFileException(name + suffix)));
    }

    private static SourceFile ofMounted(Store store, Disk disk, VolumeId id, CopyFileRequest request)
            throws StatusException, IOException {
        Volume volume = store.volume(id).orElseThrow(() -> volumeNotFound("not found volume id " + id));
        PinnedFiles files = volume.pinFiles()
                .orElseThrow(() -> volumeNotFound("not found volume id " + id + ": unmounted concurrently"));
        boolean handedOver = false;
        try {
            int requestedRevision = request.getCompactionRevision();
            if (requestedRevision != ANY_REVISION && (requestedRevision & REVISION_MASK) != files.revision()) {
                throw failed("volume " + id + " is compacted: its revision is " + files.revision() + ", but "
                        + Integer.toUnsignedString(requestedRevision) + " was requested; restart the copy");
            }
            // A caller that tolerates a missing data file does not want it streamed from a remote tier.
            if (request.getExt().equals(".dat")
                    && request.getIgnoreSourceFileNotFound()
                    && volume.tierObject().isPresent()
                    && !disk.exists(volume.files().dat()))
                throw new NoSuchFileException(volume.files().dat().toString());
            Optional<SourceFile> inUse = switch (request.getExt()) {
                case ".dat" ->
                    Optional.of(new SourceFile(
                            files.dat(),
                            Math.min(files.found().dat(), files.expected().dat()),
                            volume.stats().modifiedEpochSeconds(),
                            files));
                case ".idx" ->
                    Optional.of(new SourceFile(
                            files.idx(),
                            Math.min(files.found().idx(), files.expected().idx()),
                            volume.stats().modifiedEpochSeconds(),
                            files));
                default -> Optional.empty();
            };
            boolean stale = request.getExt().equals(Tombstones.SUFFIX)
                    && Tombstones.read(disk, volume.files(), files.dat(), files.revision())
                            .isEmpty();
            if (stale) throw new NoSuchFileException(volume.files().tombstones().toString());
            handedOver = inUse.isPresent();
            return handedOver
                    ? inUse.get()
                    : onDisk(
                            disk,
                            volume.files()
                                    .dataDirectory()
                                    .resolve(volume.files().name() + request.getExt()));
        } finally {
            if (!handedOver) files.close();
        }
    }

    private static SourceFile onDisk(Disk disk, Path path) throws IOException {
        DiskFile file = disk.open(path, Open.READ);
        try {
            return new SourceFile(file, file.size(), disk.modifiedEpochSeconds(path), file);
        } catch (IOException e) {
            file.close();
            throw e;
        }
    }

    @Override
    public void close() throws IOException {
        try {
            pin.close();
        } catch (IOException e) {
            throw e;
        } catch (Exception e) {
            throw new IllegalStateException("unexpected exception type from close", e);
        }
    }
}
