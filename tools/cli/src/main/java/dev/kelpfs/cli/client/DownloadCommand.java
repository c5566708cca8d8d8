package dev.kelpfs.cli.client;

import dev.kelpfs.cli.command.ClusterFlags;
import dev.kelpfs.cli.command.Command;
import dev.kelpfs.cli.command.InvalidArgumentsException;
import dev.kelpfs.cli.command.Invocation;
import dev.kelpfs.cli.command.ToolRun;
import dev.kelpfs.client.FileContent;
import dev.kelpfs.client.KelpClient;
import dev.kelpfs.client.KelpException;
import dev.kelpfs.core.FileId;
import dev.kelpfs.core.config.LocalPath;
import dev.kelpfs.flags.Flag;
import dev.kelpfs.flags.FlagValues;
import dev.kelpfs.shell.command.Progress;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.Set;

/** The {@code weed download} command. Source: docs/protocol/command-line.md, weed upload and download. */
public final class DownloadCommand {
    public static final Command COMMAND = Command.named("download", "download files by file id")
            .example("-master=localhost:9333 -dir=pictures 3,01637037d6 3,02637037d6")
            .description("""
                Downloads files by id and saves each under its stored name, or under its id if it has none. An existing
                file is replaced only once the download is complete. If two files in one run have the same name, the
                second is prefixed with its id.

                Prints a line only for each file that fails. Exits with 0 if all files were downloaded, and 1 otherwise.""")
            .flags(
                    ClusterFlags.MASTER,
                    Flag.text("server", "", "deprecated alias for -master"),
                    Flag.text("dir", ".", "output directory; created if missing"))
            .takesArguments()
            .quiet()
            .runs(ToolRun.of(DownloadCommand::download));

    private DownloadCommand() {}

    private static boolean download(Invocation invocation, ToolRun tool) throws IOException, InvalidArgumentsException {
        FlagValues flags = invocation.flags();
        if (invocation.arguments().isEmpty()) {
            tool.printMessage("nothing to do; specify file ids such as 3,01637037d6");
            return true;
        }
        boolean usesAlias = flags.isExplicitlySet("server") && !flags.isExplicitlySet("master");
        String masters = flags.text(usesAlias ? "server" : "master");
        Path directory = LocalPath.of(flags.text("dir"));
        Files.createDirectories(directory);
        try (KelpClient kelp =
                KelpClient.connect(ClusterFlags.options(tool, masters).withoutFollowing())) {
            Set<Path> written = new HashSet<>();
            boolean allSucceeded = true;
            for (String id : invocation.arguments()) {
                try {
                    fetch(invocation, kelp, id, directory, written);
                } catch (IOException | IllegalArgumentException e) {
                    invocation.context().out().println("Download Error:  " + id + " " + e.getMessage());
                    allSucceeded = false;
                }
            }
            return allSucceeded;
        }
    }

    private static void fetch(Invocation invocation, KelpClient kelp, String text, Path directory, Set<Path> written)
            throws IOException {
        FileId id = FileId.parse(text);
        try (FileContent content = kelp.get(id)
                .orElseThrow(() -> new KelpException(
                        "file not found; it was deleted or has expired, or the id does not exactly match the one"
                                + " it was stored under"))) {
            Path target = target(directory, id, content.info().name(), written);
            long total = content.bytes().orElse(0);
            try (Progress progress =
                    invocation.progress("downloading " + id, "").withTotal(0, total)) {
                DownloadedFile.write(content, target, progress);
            }
        }
    }

    private static Path target(Path directory, FileId id, String storedName, Set<Path> written) {
        String base = DownloadedFile.safeName(storedName).orElse(id.toString());
        Path target = directory.resolve(base);
        if (written.add(target)) return target;
        Path other = directory.resolve(id + "_" + base);
        written.add(other);
        return other;
    }
}
