package dev.kelpfs.storage.files;

import dev.kelpfs.disk.Disk;
import dev.kelpfs.disk.Disk.Open;
import dev.kelpfs.disk.DiskFile;
import dev.kelpfs.storage.files.VolumeInfoFile.CorruptVolumeInfoException;
import java.io.IOException;
import java.nio.file.Path;
import java.util.regex.Pattern;

/** Detects volume formats that Kelp must not open as regular volumes, because it would misinterpret their files. */
public final class UnsupportedFormats {
    private static final int LARGE_OFFSET_BYTES = 5;
    private static final Pattern SHARD = Pattern.compile("[0-9]{2}");

    private UnsupportedFormats() {}

    /**
     * Checks the volume info of a volume whose data file must be local.
     *
     * @throws VolumeRejectedException if it indicates an unsupported format
     */
    public static void checkInfo(VolumeFiles files, VolumeInfo info) throws VolumeRejectedException {
        if (info.tierObject() != null) {
            throw new VolumeRejectedException(
                    files.vif() + ": this volume's data is in a remote tier; run volume.tier.download first");
        }
        checkOffsetWidth(files, info);
    }

    /**
     * Checks the width of index offsets that the volume info specifies.
     *
     * @throws VolumeRejectedException if the volume was written by a large-disk build
     */
    public static void checkOffsetWidth(VolumeFiles files, VolumeInfo info) throws VolumeRejectedException {
        if (info.offsetBytes() != 0 && info.offsetBytes() != VolumeInfo.OFFSET_BYTES) {
            throw largeIndex(files.vif(), info.offsetBytes());
        }
    }

    /**
     * Checks the leftover files of a volume that has no data file, so that a tiered or erasure-coded volume is not
     * mistaken for an empty one.
     *
     * @throws VolumeRejectedException if the data is, or may be, stored elsewhere
     */
    public static void checkLeftovers(Disk disk, VolumeFiles files) throws IOException {
        try {
            VolumeInfo info = VolumeInfoFile.read(disk, files.vif()).orElse(VolumeInfo.NONE);
            checkInfo(files, info);
            checkNoShards(disk, files);
            if (info.erasureCoded()) {
                throw new VolumeRejectedException(
                        files.vif() + ": leftover of an erasure-coded volume with shards on other servers;"
                                + " delete the file after confirming that the shards exist");
            }
        } catch (CorruptVolumeInfoException e) {
            throw new VolumeRejectedException(
                    e.getMessage() + "; the data file is also missing, so the location of the data is unknown;"
                            + " restore the files from a copy or delete them");
        }
        if (disk.exists(files.idx()) && disk.size(files.idx()) > 0) {
            throw new VolumeRejectedException(files.idx() + " is not empty, but " + files.dat()
                    + " is missing; mount its disk or restore it from a copy, or delete the index file if the volume"
                    + " is no longer needed");
        }
    }

    private static void checkNoShards(Disk disk, VolumeFiles files) throws IOException {
        for (Path ecx : files.ecx()) {
            if (disk.exists(ecx)) throw erasureCoded(ecx);
        }
        String shard = files.name() + ".ec";
        for (String file : disk.list(files.dataDirectory())) {
            if (!file.startsWith(shard)
                    || !SHARD.matcher(file.substring(shard.length())).matches()) continue;
            throw erasureCoded(files.dataDirectory().resolve(file));
        }
    }

    private static VolumeRejectedException erasureCoded(Path path) {
        return new VolumeRejectedException(
                path + ": the volume is erasure-coded; run ec.decode to convert it to a regular volume");
    }

    /**
     * Detects the index offset width for volumes whose info file does not specify it.
     *
     * @throws VolumeRejectedException if the index was written by a large-disk build
     */
    public static void checkIndexWidth(Disk disk, VolumeFiles files, DiskFile dat) throws IOException {
        if (!disk.exists(files.idx())) return;
        try (DiskFile idx = disk.open(files.idx(), Open.READ)) {
            if (LargeIndexRows.areUsedIn(idx, dat)) throw largeIndex(files.idx(), LARGE_OFFSET_BYTES);
        }
    }

    private static VolumeRejectedException largeIndex(Path path, int offsetBytes) {
        return new VolumeRejectedException(path + ": the index uses " + offsetBytes
                + "-byte offsets (large-disk build), but this server supports only " + VolumeInfo.OFFSET_BYTES
                + "-byte offsets; serve the volume with the server that wrote it");
    }
}
