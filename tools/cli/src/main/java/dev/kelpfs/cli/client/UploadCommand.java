package dev.kelpfs.cli.client;

import dev.kelpfs.cli.command.ClusterFlags;
import dev.kelpfs.cli.command.Command;
import dev.kelpfs.cli.command.EscapingSymlinks;
import dev.kelpfs.cli.command.InvalidArgumentsException;
import dev.kelpfs.cli.command.Invocation;
import dev.kelpfs.cli.command.ToolRun;
import dev.kelpfs.client.Assignment;
import dev.kelpfs.client.ClientOptions;
import dev.kelpfs.client.KelpClient;
import dev.kelpfs.client.KelpException;
import dev.kelpfs.client.NewFile;
import dev.kelpfs.client.Placement;
import dev.kelpfs.client.StoredFile;
import dev.kelpfs.core.config.LocalPath;
import dev.kelpfs.flags.Flag;
import dev.kelpfs.flags.FlagValues;
import dev.kelpfs.shell.command.Progress;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The {@code weed upload} command. Source: docs/protocol/command-line.md, weed upload and download. */
public final class UploadCommand {
    private static final long MIB = 1 << 20;
    private static final long MAX_MEGABYTES = 1024;
    private static final String STDIN = "-";
    private static final int SERVER_ERRORS = 500;

    private static final Logger LOG = LoggerFactory.getLogger(UploadCommand.class);

    public static final Command COMMAND = Command.named("upload", "upload files")
            .example("-master=localhost:9333 -collection=pictures one.jpg two.jpg")
            .description("""
                Uploads the given files, or all files under -dir, and prints their ids and URLs as JSON arrays: one line
                for all files given as arguments, or one line per file with -dir. A single - uploads standard input.

                Files larger than -maxMB are stored in chunks, which volume servers reassemble on read. If a server
                fails, the upload is retried with a new id on another server; standard input cannot be retried.

                Exits with 0 if everything was uploaded, and 1 otherwise. A failed file has an "error" field.""")
            .flags(
                    ClusterFlags.MASTER,
                    ClusterFlags.COLLECTION,
                    ClusterFlags.REPLICATION,
                    ClusterFlags.DISK,
                    Flag.text("dir", "", "upload all files under this directory"),
                    Flag.text(
                            "include",
                            "",
                            "with -dir, upload only files whose name matches this pattern, such as *.jpg"),
                    Flag.text("dataCenter", "", "data center in which to store the files"),
                    Flag.text("ttl", "", "TTL: a number followed by one of m h d w M y, such as 7d"),
                    Flag.integer("maxMB", 4, "split larger files into chunks of this many MB; 0 disables chunking"),
                    Flag.toggle("usePublicUrl", false, "connect to volume servers by their public URLs"),
                    Flag.toggle("debug", false, "serve runtime profiling data").ignored("profiling port"))
            .takesArguments()
            .quiet()
            .runs(ToolRun.of(UploadCommand::upload));

    private UploadCommand() {}

    private static boolean upload(Invocation invocation, ToolRun tool) throws IOException, InvalidArgumentsException {
        FlagValues flags = invocation.flags();
        String directory = flags.text("dir");
        List<String> fileArguments = invocation.arguments();
        if (directory.isEmpty() == fileArguments.isEmpty())
            throw new InvalidArgumentsException("specify either files to upload or -dir");
        Placement placement = ClusterFlags.placement(invocation)
                .withTtl(ClusterFlags.ttl(flags.text("ttl")))
                .inDataCenter(flags.text("dataCenter"));
        List<Path> found =
                directory.isEmpty() ? List.of() : FileSelection.below(LocalPath.of(directory), flags.text("include"));
        try (KelpClient kelp = KelpClient.connect(options(invocation, tool))) {
            // Contact the master up front, so that a bad address is reported once rather than for every file.
            kelp.settings();
            Run run = new Run(invocation, tool, kelp, placement);
            return directory.isEmpty() ? run.list(fileArguments) : run.directory(found, LocalPath.of(directory));
        }
    }

    private static ClientOptions options(Invocation invocation, ToolRun tool)
            throws IOException, InvalidArgumentsException {
        FlagValues flags = invocation.flags();
        long megabytes = flags.integer("maxMB");
        if (megabytes > MAX_MEGABYTES) {
            throw new InvalidArgumentsException("-maxMB must be at most " + MAX_MEGABYTES + ", got " + megabytes);
        }
        ClientOptions options = ClusterFlags.options(tool, flags.text("master"))
                .withoutFollowing()
                .withChunksOf((int) (Math.max(0, megabytes) * MIB));
        return flags.isOn("usePublicUrl") ? options.withPublicUrls() : options;
    }

    /** State of a single command invocation. */
    private record Run(Invocation invocation, ToolRun tool, KelpClient kelp, Placement placement) {
        /** Uploads a list of files with one assign request, and prints a single line for all of them. */
        boolean list(List<String> names) throws IOException {
            Assignment assignment = kelp.assign(placement, names.size());
            List<UploadResult> results = new ArrayList<>();
            try (Progress progress = progress(names.stream()
                    .filter(name -> !name.equals(STDIN))
                    .map(Path::of)
                    .toList())) {
                for (int i = 0; i < names.size(); i++) results.add(uploadOne(names.get(i), assignment.at(i), progress));
            }
            print(results);
            return results.stream().allMatch(UploadResult::isStored);
        }

        boolean directory(List<Path> files, Path directory) throws IOException {
            if (files.isEmpty()) tool.printMessage("no files to upload; check -dir and -include");
            boolean allSucceeded = true;
            try (Progress progress = progress(files)) {
                for (Path file : files) {
                    UploadResult result =
                            Files.isRegularFile(file) ? uploadRegularFile(file, directory, progress) : rejected(file);
                    print(List.of(result));
                    allSucceeded &= result.isStored();
                }
            }
            return allSucceeded;
        }

        private UploadResult uploadRegularFile(Path file, Path directory, Progress progress) throws IOException {
            try {
                EscapingSymlinks.reject(file, directory);
            } catch (IOException e) {
                return rejected(file, String.valueOf(e.getMessage()));
            }
            return uploadOne(file.toString(), kelp.assign(placement, 1), progress);
        }

        /** Reports a directory entry that is not a regular file. */
        private UploadResult rejected(Path other) {
            return rejected(
                    other,
                    Files.isDirectory(other)
                            ? "symlink to a directory; upload it separately with -dir"
                            : Files.exists(other)
                                    ? "not a regular file but a pipe, socket or device"
                                    : "dangling symlink");
        }

        private UploadResult rejected(Path other, String reason) {
            tool.printMessage("failed to upload " + other + ": " + reason);
            return UploadResult.failed(String.valueOf(other.getFileName()), reason);
        }

        private UploadResult uploadOne(String name, Assignment assignment, Progress progress) {
            Path path = Path.of(name);
            String displayName = name.equals(STDIN) ? "" : String.valueOf(path.getFileName());
            try {
                NewFile file =
                        name.equals(STDIN) ? NewFile.of(invocation.context().in()) : NewFile.of(path);
                UploadResult result =
                        stored(name, displayName, assignment, file.watchedBy(bytes -> progress.add(0, bytes)));
                progress.add(1, 0);
                return result;
            } catch (KelpException e) {
                tool.printMessage("failed to upload " + name + ": " + e.getMessage());
                return UploadResult.failed(displayName, String.valueOf(e.getMessage()));
            }
        }

        private UploadResult stored(String name, String displayName, Assignment assignment, NewFile file)
                throws KelpException {
            try {
                StoredFile stored = kelp.upload(assignment, file);
                return UploadResult.stored(displayName, stored.url(), assignment.path(), stored.bytes());
            } catch (KelpException e) {
                boolean rejected = e.httpStatus().orElse(SERVER_ERRORS) < SERVER_ERRORS;
                if (rejected || name.equals(STDIN)) throw e;
                StoredFile retried = kelp.put(file, placement);
                if (e.httpStatus().isPresent()) discard(assignment);
                return UploadResult.stored(
                        displayName, retried.url(), retried.id().toString(), retried.bytes());
            }
        }

        /**
         * Deletes any data uploaded under an abandoned file id. The id was never printed, so the data would be
         * orphaned.
         */
        private void discard(Assignment assignment) {
            try {
                kelp.delete(assignment.id());
            } catch (KelpException e) {
                LOG.debug("{} may have been partially stored: {}", assignment.id(), e.getMessage());
            }
        }

        private Progress progress(List<Path> files) {
            long total = 0;
            for (Path file : files)
                total += Files.isRegularFile(file) ? file.toFile().length() : 0;
            return invocation.progress("uploading", "files").withTotal(files.size(), total);
        }

        private void print(List<UploadResult> results) {
            List<String> lines = results.stream().map(UploadResult::json).toList();
            invocation.context().out().println("[" + String.join(",", lines) + "]");
        }
    }
}
