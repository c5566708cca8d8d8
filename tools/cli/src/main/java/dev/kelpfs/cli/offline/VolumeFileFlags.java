package dev.kelpfs.cli.offline;

import dev.kelpfs.cli.command.InvalidArgumentsException;
import dev.kelpfs.cli.command.Invocation;
import dev.kelpfs.core.CollectionName;
import dev.kelpfs.core.VolumeId;
import dev.kelpfs.core.config.LocalPath;
import dev.kelpfs.disk.Disk;
import dev.kelpfs.flags.Flag;
import dev.kelpfs.storage.files.VolumeFiles;
import dev.kelpfs.storage.files.VolumeName;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;

/** Flags that select one or more volumes. */
final class VolumeFileFlags {
    static final Flag INDEX_DIRECTORY =
            Flag.text("dir.idx", "", "index directory, if the volume server uses a separate one");
    static final Flag COLLECTION =
            Flag.text("collection", "", "the volume's collection; empty for the default collection");

    /** Flags that identify a single volume. */
    static final List<Flag> SINGLE_VOLUME = List.of(
            Flag.text("dir", ".", "directory that contains the volume's files"),
            INDEX_DIRECTORY,
            COLLECTION,
            Flag.integer("volumeId", -1, "volume id"));

    private VolumeFileFlags() {}

    /** Returns the single volume that the flags identify. */
    static VolumeFiles singleVolume(Invocation invocation) throws InvalidArgumentsException, IOException {
        long id = invocation.flags().integer("volumeId");
        if (id < 1)
            throw new InvalidArgumentsException("-volumeId must be at least 1" + (id == -1 ? "" : ", got " + id));
        VolumeName name = new VolumeName(collection(invocation), volumeId(id));
        Path directory = LocalPath.of(invocation.flags().text("dir"));
        VolumeFiles files = new VolumeFiles(name, directory, indexDirectory(invocation, directory));
        requireExisting(invocation.context().disk().get(), files);
        return files;
    }

    static CollectionName collection(Invocation invocation) throws InvalidArgumentsException {
        return invocation.flags().parse(COLLECTION.name(), CollectionName::new, InvalidArgumentsException::new);
    }

    static VolumeId volumeId(long id) throws InvalidArgumentsException {
        try {
            return VolumeId.parse(Long.toString(id));
        } catch (IllegalArgumentException e) {
            throw new InvalidArgumentsException("-volumeId: " + e.getMessage());
        }
    }

    static Path indexDirectory(Invocation invocation, Path dataDirectory) {
        String text = invocation.flags().text(INDEX_DIRECTORY.name());
        return text.isEmpty() ? dataDirectory : LocalPath.of(text);
    }

    private static void requireExisting(Disk disk, VolumeFiles files) throws IOException {
        Path directory = files.dataDirectory();
        if (!disk.isDirectory(directory)) throw new IOException("-dir=" + directory + " is not a directory");
        if (disk.exists(files.dat())) return;
        List<String> others = disk.list(directory).stream()
                .filter(file -> file.endsWith(".dat")
                        && belongsTo(
                                file.substring(0, file.length() - 4),
                                files.name().id()))
                .toList();
        throw new IOException(files.dat() + " does not exist"
                + (others.isEmpty()
                        ? "; check -dir, -collection and -volumeId"
                        : ", but found " + String.join(", ", others) + "; specify its -collection"));
    }

    private static boolean belongsTo(String base, VolumeId id) {
        return VolumeName.parse(base).filter(name -> name.id().equals(id)).isPresent();
    }
}
