package dev.kelpfs.storage.files;

import dev.kelpfs.disk.Disk;
import dev.kelpfs.disk.Disk.Open;
import dev.kelpfs.disk.DiskFile;
import dev.kelpfs.storage.needle.RecordVersion;
import java.io.IOException;

/**
 * An unmounted volume's data file, opened read-only, with its superblock and record version. The caller must close it.
 */
public record ReadOnlyDat(DiskFile file, Superblock superblock, RecordVersion version) implements AutoCloseable {
    /**
     * Opens a volume's data file.
     *
     * @throws VolumeRejectedException if the volume does not exist, its format is unsupported, or an operation on its
     *     files was interrupted; the message includes a remedy
     */
    public static ReadOnlyDat open(Disk disk, VolumeFiles files) throws IOException {
        if (!disk.exists(files.dat())) {
            throw new VolumeRejectedException(
                    files.dat() + " does not exist; check the directory, collection and volume id");
        }
        if (disk.exists(files.note())) {
            throw new VolumeRejectedException(files.note()
                    + " marks an incomplete copy of this volume; copy it again, or start the volume server to remove"
                    + " the leftovers");
        }
        if (disk.exists(files.compactionCommit())) {
            throw new VolumeRejectedException(
                    files.compactionCommit() + " marks a vacuum that was interrupted during its commit;"
                            + " start the volume server once or run weed compact to complete it");
        }
        VolumeInfo info = VolumeInfoFile.read(disk, files.vif()).orElse(VolumeInfo.NONE);
        UnsupportedFormats.checkInfo(files, info);
        DiskFile dat = disk.open(files.dat(), Open.READ);
        try {
            Superblock superblock = Superblock.read(dat, files.dat());
            RecordVersion version = RecordVersion.of(info.version()).orElse(superblock.version());
            if (version != superblock.version()) {
                throw new VolumeRejectedException("version mismatch: " + files.vif() + " has version "
                        + version.number() + ", but the superblock of " + files.dat() + " has version "
                        + superblock.version().number() + "; restore the incorrect file from a copy");
            }
            if (superblock.firstRecordAt() > dat.size()) {
                throw new VolumeRejectedException(files.dat() + ": the superblock declares " + superblock.extraBytes()
                        + " extra bytes, but the file is only " + dat.size() + " bytes long; restore it from a copy");
            }
            if (info.offsetBytes() == 0) UnsupportedFormats.checkIndexWidth(disk, files, dat);
            return new ReadOnlyDat(dat, superblock, version);
        } catch (IOException | RuntimeException e) {
            dat.close();
            throw e;
        }
    }

    @Override
    public void close() throws IOException {
        file.close();
    }
}
