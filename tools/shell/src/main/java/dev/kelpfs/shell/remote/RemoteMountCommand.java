package dev.kelpfs.shell.remote;

import dev.kelpfs.admin.CommandException;
import dev.kelpfs.admin.ServerCallException;
import dev.kelpfs.entry.EntryPath;
import dev.kelpfs.entry.NewEntries;
import dev.kelpfs.filerclient.FilerClient;
import dev.kelpfs.flags.Flag;
import dev.kelpfs.fs.ToolFiles;
import dev.kelpfs.remote.ListingStamp;
import dev.kelpfs.remote.RemoteMounts;
import dev.kelpfs.remote.RemoteStorage;
import dev.kelpfs.shell.command.CommandRun;
import dev.kelpfs.shell.command.ShellCommand;
import dev.kelpfs.wire.filer.Entry;
import dev.kelpfs.wire.remote.RemoteStorageLocation;
import java.io.IOException;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;

/** The {@code remote.mount} command. Source: docs/protocol/shell.md, Command overview. */
final class RemoteMountCommand {
    /** File mode of a new directory. */
    private static final int DIRECTORY_MODE = 1 << 31 | 0771;
    /** Limits on the search for a probe file, which is fetched to verify that the filer can read the remote storage. */
    private static final int MAX_PROBE_ENTRIES = 1000;

    private static final int MAX_PROBE_DEPTH = 10;
    private static final long MAX_PROBE_BYTES = 1 << 20;

    static final ShellCommand COMMAND = ShellCommand.named(
                    "remote.mount", "mount a remote bucket as a directory, or list mounts")
            .description("""
                Exposes a remote bucket, or a path within it, as a local directory. Metadata is available
                immediately; a file's content is cached in the cluster on first read. weed filer.remote.sync writes changes
                back.

                    remote.mount -dir=/buckets/photos -remote=cloud1/photos""")
            .flags(
                    Flag.text("dir", "", "mount point to create; if empty, list the mounts"),
                    Flag.text("remote", "", "storage/bucket or storage/bucket/path"),
                    Flag.toggle("nonempty", false, "allow mounting on a non-empty directory"),
                    Flag.text(
                            "metadataStrategy",
                            "eager",
                            "eager loads all metadata now; lazy loads each directory on first use"),
                    Flag.integer(
                            "listingCacheTTL",
                            0,
                            "list a directory in the remote storage again after this many seconds; 0 for never"))
            .mutatesOnlyWith("dir")
            .runs(RemoteMountCommand::run);

    private RemoteMountCommand() {}

    private static void run(CommandRun run) throws CommandException, ServerCallException {
        FilerClient filer = run.filer();
        RemoteDefinitions definitions = new RemoteDefinitions(filer, run.admin().clock());
        try {
            if (run.flags().text("dir").isEmpty()) {
                list(run, definitions);
                return;
            }
            int ttl = (int) run.flags().integer("listingCacheTTL", 0, Integer.MAX_VALUE, CommandException::new);
            RemoteStorageLocation location = location(run.required("remote")).toBuilder()
                    .setListingCacheTtlSeconds(ttl)
                    .build();
            String path = MountedDirectory.path(run);
            switch (run.flags().text("metadataStrategy").toLowerCase(Locale.ROOT)) {
                case "eager" ->
                    mount(run, filer, definitions, path, location, run.flags().isOn("nonempty"));
                case "lazy" -> mountLazily(run, filer, definitions, path, location);
                default ->
                    throw new CommandException("-metadataStrategy must be eager or lazy, got \""
                            + run.flags().text("metadataStrategy") + "\"");
            }
        } catch (IOException e) {
            throw new CommandException(String.valueOf(e.getMessage()));
        }
    }

    private static void list(CommandRun run, RemoteDefinitions definitions) throws IOException {
        for (Map.Entry<String, RemoteStorageLocation> mount :
                definitions.mounts().all().entrySet()) {
            run.out().println(mount.getKey() + " " + text(mount.getValue()));
        }
    }

    private static String text(RemoteStorageLocation location) {
        return location.getName() + "/" + location.getBucket() + location.getPath();
    }

    /**
     * Mounts a remote location.
     *
     * @param mayHaveFiles whether the directory may be non-empty
     */
    static void mount(
            CommandRun run,
            FilerClient filer,
            RemoteDefinitions definitions,
            String path,
            RemoteStorageLocation location,
            boolean mayHaveFiles)
            throws IOException, CommandException {
        requireMountable(definitions, path, location);
        if (!mayHaveFiles && !filer.list(path, "", "", 1).isEmpty()) {
            throw new CommandException(path + " is not empty; use -nonempty to mount anyway and keep its files");
        }
        createDirectory(run, filer, path, location.getName());
        definitions.mount(path, location);
        MountedDirectory directory = new MountedDirectory(
                filer, definitions, path, definitions.mounts().locate(path).orElseThrow());
        directory.syncMetadata(run, false);
        requireReadable(filer, path);
    }

    private static void mountLazily(
            CommandRun run,
            FilerClient filer,
            RemoteDefinitions definitions,
            String path,
            RemoteStorageLocation location)
            throws IOException, CommandException {
        requireMountable(definitions, path, location);
        if (!filer.list(path, "", "", 1).isEmpty())
            throw new CommandException(
                    path + " is not empty, which is possible only with -metadataStrategy=eager -nonempty");
        createDirectory(run, filer, path, location.getName());
        EntryPath at = EntryPath.parseStored(path);
        new ToolFiles(filer, RemoteMounts.SIGNATURE).change(List.of(at), entries -> {
            entries.put(at, ListingStamp.pending(entries.find(at).orElseThrow()));
            return path;
        });
        definitions.mount(path, location);
        run.out().println(path + ": mounted; each directory is loaded on first use");
    }

    private static void requireMountable(RemoteDefinitions definitions, String path, RemoteStorageLocation location)
            throws IOException, CommandException {
        try (RemoteStorage storage = definitions.open(location.getName())) {
            if (!storage.buckets().contains(location.getBucket())) {
                throw new CommandException("bucket " + location.getBucket() + " not found in " + location.getName());
            }
        }
        if (definitions.mounts().all().containsKey(path)) throw RemoteDefinitions.alreadyMounted(path);
    }

    /**
     * Verifies that the filer can fetch content. The bucket was listed by the shell, so the filer itself may still lack
     * network access or permission.
     */
    private static void requireReadable(FilerClient filer, String path) throws IOException, CommandException {
        Optional<String> probe = smallFile(filer, path);
        if (probe.isEmpty()) return;
        try {
            filer.fetchRemote(probe.get());
        } catch (IOException e) {
            throw new CommandException("metadata for " + path + " was synced, but the filer cannot read its files: "
                    + e.getMessage() + "; fix the problem, or undo the mount with remote.unmount -dir="
                    + path);
        }
    }

    /** Finds a small file to use as a probe, checking only the first entries of a few directories. */
    private static Optional<String> smallFile(FilerClient filer, String path) throws IOException {
        String directory = path;
        for (int depth = 0; depth < MAX_PROBE_DEPTH; depth++) {
            List<Entry> entries = filer.list(directory, "", "", MAX_PROBE_ENTRIES);
            Optional<Entry> smallest = entries.stream()
                    .filter(entry ->
                            !entry.getIsDirectory() && entry.getRemoteEntry().getRemoteSize() > 0)
                    .min(Comparator.comparingLong(
                            entry -> entry.getRemoteEntry().getRemoteSize()));
            if (smallest.isPresent() && smallest.get().getRemoteEntry().getRemoteSize() <= MAX_PROBE_BYTES) {
                return Optional.of(directory + "/" + smallest.get().getName());
            }
            Optional<Entry> subdirectory =
                    entries.stream().filter(Entry::getIsDirectory).findFirst();
            if (subdirectory.isEmpty()) return Optional.empty();
            directory += "/" + subdirectory.get().getName();
        }
        return Optional.empty();
    }

    private static void createDirectory(CommandRun run, FilerClient filer, String path, String storage)
            throws IOException {
        if (filer.find(path).isPresent()) return;

        Instant now = run.admin().clock().instant();
        // Record the exact creation time: deletions from before this time are not propagated to the remote storage.
        Entry.Builder directory = NewEntries.of(DIRECTORY_MODE, now).setIsDirectory(true);
        directory.getAttributesBuilder().setCrtime(now.getEpochSecond()).setCrtimeNs(now.getNano());
        directory.getRemoteEntryBuilder().setStorageName(storage);
        EntryPath at = EntryPath.parseStored(path);
        new ToolFiles(filer).change(List.of(at), entries -> {
            if (entries.find(at).isEmpty()) entries.put(at, directory.build());
            return path;
        });
    }

    private static RemoteStorageLocation location(String text) throws CommandException {
        String[] parts = text.split("/", 3);
        if (parts.length < 2 || parts[0].isEmpty() || parts[1].isEmpty()) {
            throw new CommandException("-remote must be storage/bucket or storage/bucket/path, got \"" + text + "\"");
        }
        return RemoteStorageLocation.newBuilder()
                .setName(parts[0])
                .setBucket(parts[1])
                .setPath(parts.length == 2 ? "/" : "/" + parts[2])
                .build();
    }
}
