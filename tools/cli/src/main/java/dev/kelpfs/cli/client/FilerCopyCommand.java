package dev.kelpfs.cli.client;

import dev.kelpfs.cli.command.ClusterFlags;
import dev.kelpfs.cli.command.Command;
import dev.kelpfs.cli.command.InvalidArgumentsException;
import dev.kelpfs.cli.command.Invocation;
import dev.kelpfs.cli.command.ToolRun;
import dev.kelpfs.client.Placement;
import dev.kelpfs.filerclient.DataAccess;
import dev.kelpfs.filerclient.FilerClient;
import dev.kelpfs.flags.Flag;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;

/** The {@code weed filer.copy} command. Source: docs/protocol/command-line.md, Other commands. */
public final class FilerCopyCommand {
    private static final int MAX_CONCURRENT = 256;
    /** Largest chunk size, in MiB, that fits in the memory reserved for data buffers. */
    private static final int MAX_CHUNK_MEGABYTES = 64;

    public static final Command COMMAND = Command.named("filer.copy", "copy files and directories to a filer")
            .example("-check.size photos notes.txt http://localhost:8888/backup/")
            .description("""
                Recursively copies files and directories into a filer directory. A directory is copied under its own
                name; photos/. copies only the contents of photos. File modes and timestamps are preserved, and links
                are followed. A file appears only once it is complete; after an interruption, run the command again
                with -check.size. If the process is killed, partially copied files leave orphaned data on the volume
                servers; delete it with volume.fsck -reallyDeleteFromVolume in weed shell.

                Exits with 0 if everything was copied. Otherwise lists the files that were not, and exits with 1.""")
            .flags(
                    Flag.text("include", "", "copy only files whose name matches this pattern, such as *.jpg"),
                    Flag.toggle(
                            "check.size",
                            false,
                            "skip files that already exist with the same size, for example to resume an interrupted run"),
                    Flag.integer("c", 8, "number of files to copy in parallel"),
                    Flag.toggle("verbose", false, "list each file"),
                    ClusterFlags.COLLECTION,
                    ClusterFlags.REPLICATION,
                    ClusterFlags.DISK,
                    Flag.text("ttl", "", "TTL, such as 3d; empty for no expiry"),
                    Flag.integer("maxMB", 0, "chunk size for large files in MiB; 0 uses the filer's setting"),
                    Flag.integer("concurrentChunks", 8, "number of chunks per file to upload concurrently")
                            .ignored("setting for chunk concurrency; it is fixed at 4"),
                    Flag.text(
                            "volumeServerAccess",
                            "direct",
                            "how to reach the volume servers: direct, publicUrl, or filerProxy if only the filer"
                                    + " is reachable"))
            .takesArguments()
            .quiet()
            .runs(ToolRun.of(FilerCopyCommand::copy));

    private FilerCopyCommand() {}

    private static boolean copy(Invocation invocation, ToolRun tool) throws IOException, InvalidArgumentsException {
        List<String> arguments = invocation.arguments();
        if (arguments.size() < 2)
            throw new InvalidArgumentsException(
                    "expected one or more files or directories, followed by the target directory URL");
        FilerUrl target = FilerUrl.parse(arguments.getLast());
        if (!target.path().endsWith("/")) {
            throw new InvalidArgumentsException(
                    "the target is a directory, so its URL must end with a slash: " + arguments.getLast() + "/");
        }
        long concurrency = invocation.flags().integer("c", 1, MAX_CONCURRENT, InvalidArgumentsException::new);
        Placement placement = ClusterFlags.placement(invocation)
                .withTtl(ClusterFlags.ttl(invocation.flags().text("ttl")));
        if (placement.ttl().duration().toSeconds() > Integer.MAX_VALUE) {
            throw new InvalidArgumentsException(
                    "-ttl must be at most 68 years, got " + placement.ttl() + "; omit it to keep files indefinitely");
        }
        long chunkMegabytes =
                invocation.flags().integer("maxMB", 0, MAX_CHUNK_MEGABYTES, InvalidArgumentsException::new);
        DataAccess access =
                invocation.flags().parse("volumeServerAccess", DataAccess::parse, InvalidArgumentsException::new);
        List<Path> sources = arguments.subList(0, arguments.size() - 1).stream()
                .map(Path::of)
                .toList();
        try (FilerClient filer =
                target.connect(tool, options -> options.withAccess(access).withChunksOf((int) chunkMegabytes << 20))) {
            return new TreeCopy(invocation, tool, filer, placement, (int) concurrency).run(sources, target.path());
        }
    }
}
