package dev.kelpfs.cli.offline;

import dev.kelpfs.cli.command.Command;
import dev.kelpfs.cli.command.InvalidArgumentsException;
import dev.kelpfs.cli.command.Invocation;
import dev.kelpfs.cli.command.OutputFormat;
import dev.kelpfs.cli.command.ToolRun;
import dev.kelpfs.core.CollectionName;
import dev.kelpfs.core.VolumeId;
import dev.kelpfs.disk.Disk;
import dev.kelpfs.flags.Flag;
import dev.kelpfs.shell.command.Progress;
import dev.kelpfs.storage.files.VolumeFiles;
import dev.kelpfs.storage.files.VolumeName;
import dev.kelpfs.storage.repair.IndexFix;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * The {@code weed fix} command, which rebuilds index files from data files. Source: docs/protocol/command-line.md,
 * Offline tools.
 */
public final class FixCommand {
    private static final String DAT = ".dat";
    private static final String EC_REPAIR = "offline repair of erasure-coded volumes";

    public static final Command COMMAND = Command.named("fix", "rebuild a volume's index")
            .example("-volumeId=234 -collection=pictures /data")
            .description("""
                Rebuilds volumes' .idx files from their .dat files. Takes data files or directories; all volumes in a
                directory are fixed unless -collection or -volumeId is given. Stop the volume server first: this
                command locks the directory.

                Every record is verified. If a data file is corrupt before its end, the corruption is reported and the
                index is left unchanged. With -ignoreError the index is written anyway, and corrupt records can be
                looked up but not read. A torn write at the end of the file, left by a crash, is not corruption.

                Exits with 0 if every index was rebuilt, and 1 otherwise.""")
            .flags(
                    Flag.text("collection", "", "in a directory, fix only volumes in this collection"),
                    Flag.integer("volumeId", 0, "in a directory, fix only the volume with this id; 0 for all"),
                    VolumeFileFlags.INDEX_DIRECTORY,
                    Flag.toggle(
                            "includeDeleted",
                            true,
                            "keep index entries for deletions and for deleted or overwritten files"),
                    Flag.toggle("ignoreError", false, "index the valid records even if the data file is corrupt"),
                    OutputFormat.FLAG,
                    Flag.toggle("remoteFile", false, "also fix volumes whose data is in a remote tier")
                            .rejected("remote tiers"),
                    Flag.toggle("ecx", false, "rebuild the index of an erasure-coded volume from its shards")
                            .rejected(EC_REPAIR),
                    Flag.integer("ecDataShards", 0, "number of data shards in the erasure-coded volume")
                            .ignored(EC_REPAIR),
                    Flag.integer("ecParityShards", 0, "number of parity shards in the erasure-coded volume")
                            .ignored(EC_REPAIR),
                    Flag.toggle("ecUnsafeIgnoreSidecar", false, "ignore missing checksums for an erasure-coded volume")
                            .ignored(EC_REPAIR))
            .takesArguments()
            .quiet()
            .runs(ToolRun.of(FixCommand::fix));

    private FixCommand() {}

    private static boolean fix(Invocation invocation, ToolRun tool) throws IOException, InvalidArgumentsException {
        OutputFormat format = OutputFormat.of(invocation);
        if (invocation.arguments().isEmpty()) {
            tool.printMessage("nothing to do; specify .dat files or directories");
            return true;
        }
        FixReport report = new FixReport(invocation.context().out(), tool, format);
        for (Map.Entry<Path, List<VolumeFiles>> directory :
                selectedVolumes(invocation).entrySet()) {
            try (OfflineDirectory locked = OfflineDirectory.lock(invocation.context(), directory.getKey())) {
                for (VolumeFiles files : directory.getValue()) fixOne(invocation, locked, files, report);
            }
        }
        report.end();
        return report.allFixed();
    }

    private static void fixOne(Invocation invocation, OfflineDirectory locked, VolumeFiles files, FixReport report) {
        IndexFix.Options options = new IndexFix.Options(
                invocation.flags().isOn("includeDeleted"), invocation.flags().isOn("ignoreError"));
        try {
            Disk disk = locked.context().disk();
            IndexFix.Result result;
            try (Progress progress =
                    invocation.progress("fixing " + files.name(), "").withTotal(0, disk.size(files.dat()))) {
                result = IndexFix.run(
                        locked.context().disk(), locked.context().random(), files, options, progress::setBytesDone);
            }
            switch (result) {
                case IndexFix.Result.Rebuilt(var findings) -> report.rebuilt(files, findings);
                case IndexFix.Result.Corrupt(var findings) -> report.corrupt(files, findings);
            }
        } catch (IOException e) {
            report.failed(files, String.valueOf(e.getMessage()));
        }
    }

    /** Returns the volumes to fix, grouped by directory. */
    private static Map<Path, List<VolumeFiles>> selectedVolumes(Invocation invocation)
            throws IOException, InvalidArgumentsException {
        CollectionName collection = VolumeFileFlags.collection(invocation);
        long id = invocation.flags().integer("volumeId");
        Optional<VolumeId> volume = id == 0 ? Optional.empty() : Optional.of(VolumeFileFlags.volumeId(id));
        Disk disk = invocation.context().disk().get();
        Map<Path, List<VolumeFiles>> selectedVolumes = new LinkedHashMap<>();
        for (String argument : invocation.arguments()) {
            Path path = Path.of(argument);
            if (!disk.exists(path) && !disk.isDirectory(path)) throw new IOException(path + " does not exist");
            List<Path> dats = disk.isDirectory(path) ? dataFilesIn(disk, path) : List.of(path);
            boolean givenDirectory = disk.isDirectory(path);
            int before = count(selectedVolumes);
            for (Path dat : dats) {
                VolumeName name = nameOf(dat);
                boolean selected = !givenDirectory
                        || ((collection.isDefault() || collection.equals(name.collection()))
                                && (volume.isEmpty() || volume.get().equals(name.id())));
                if (selected) add(selectedVolumes, invocation, dat, name);
            }
            if (count(selectedVolumes) == before)
                throw new IOException("no volume to fix in " + path + ": no matching .dat file");
        }
        return selectedVolumes;
    }

    private static int count(Map<Path, List<VolumeFiles>> selectedVolumes) {
        return selectedVolumes.values().stream().mapToInt(List::size).sum();
    }

    private static void add(
            Map<Path, List<VolumeFiles>> selectedVolumes, Invocation invocation, Path dat, VolumeName name) {
        Path directory = Optional.ofNullable(dat.getParent()).orElse(Path.of("."));
        VolumeFiles files = new VolumeFiles(name, directory, VolumeFileFlags.indexDirectory(invocation, directory));
        List<VolumeFiles> inDirectory = selectedVolumes.computeIfAbsent(directory, _ -> new ArrayList<>());
        if (!inDirectory.contains(files)) inDirectory.add(files);
    }

    private static List<Path> dataFilesIn(Disk disk, Path directory) throws IOException {
        return disk.list(directory).stream()
                .filter(file ->
                        file.endsWith(DAT) && VolumeName.parse(base(file)).isPresent())
                .map(directory::resolve)
                .toList();
    }

    private static VolumeName nameOf(Path dat) throws InvalidArgumentsException {
        String file = dat.getFileName() == null ? "" : dat.getFileName().toString();
        return Optional.of(file)
                .filter(text -> text.endsWith(DAT))
                .flatMap(text -> VolumeName.parse(base(text)))
                .orElseThrow(() -> new InvalidArgumentsException(
                        dat + " is neither a directory nor a volume data file such as 7.dat or pictures_7.dat"));
    }

    private static String base(String file) {
        return file.substring(0, file.length() - DAT.length());
    }
}
