package dev.kelpfs.cli.sync;

import dev.kelpfs.cli.command.Command;
import dev.kelpfs.cli.command.FilerAccess;
import dev.kelpfs.cli.command.InvalidArgumentsException;
import dev.kelpfs.cli.command.Invocation;
import dev.kelpfs.cli.command.ProcessContext;
import dev.kelpfs.cli.command.ToolRun;
import dev.kelpfs.filerclient.FilerClient;
import dev.kelpfs.flags.Flag;
import dev.kelpfs.flags.FlagValues;
import dev.kelpfs.sync.backup.NamePatterns;
import dev.kelpfs.sync.follow.Follower;
import dev.kelpfs.sync.remote.BucketGateway;
import java.io.IOException;
import java.util.List;
import java.util.function.Predicate;

/** The {@code weed filer.remote.gateway} command. Source: docs/protocol/command-line.md, Other commands. */
public final class FilerRemoteGatewayCommand {
    private static final List<Flag> OWN_FLAGS = List.of(
            Flag.text("filer", "localhost:8888", "filer address"),
            Flag.text("createBucketAt", "", "remote storage to create buckets in; optional if only one is configured"),
            Flag.toggle(
                    "createBucketWithRandomSuffix",
                    true,
                    "append a random number to remote bucket names to avoid name collisions"),
            Flag.text(
                    "include",
                    "",
                    "comma-separated name patterns of new buckets to mirror; supports * and ?; defaults to all"),
            Flag.text("exclude", "", "comma-separated name patterns of new buckets to skip; supports * and ?"),
            Flag.toggle("filerProxy", false, "read data through the filer"),
            FollowerRun.TIME_AGO);

    public static final Command COMMAND = Command.named(
                    "filer.remote.gateway", "create remote buckets for new buckets and write changes back to them")
            .example("-filer=localhost:8888 -createBucketAt=cloud1")
            .description("""
                Creates a remote bucket for each new bucket on the filer and writes back changes in mounted buckets,
                until stopped. It can be stopped at any time and resumes where it left off. Define remote storage with
                remote.configure in weed shell.

                Existing buckets that are not mounted are ignored. Deleting a local bucket does not delete the remote one.""")
            .flags(OWN_FLAGS)
            .flags(FollowerRun.FLAGS)
            .runs(ToolRun.of(FilerRemoteGatewayCommand::follow));

    private FilerRemoteGatewayCommand() {}

    private static boolean follow(Invocation invocation, ToolRun tool)
            throws IOException, InvalidArgumentsException, InterruptedException {
        ProcessContext context = invocation.context();
        FlagValues flags = invocation.flags();
        List<String> included = flags.list("include");
        Predicate<String> isExcluded = new NamePatterns(flags.list("exclude")).onName();
        Predicate<String> isSelected = (included.isEmpty()
                        ? (Predicate<String>) name -> true
                        : new NamePatterns(included).onName())
                .and(isExcluded.negate());
        BucketGateway.Options options = new BucketGateway.Options(
                flags.text("createBucketAt"),
                flags.isOn("createBucketWithRandomSuffix"),
                isSelected,
                FollowerRun.bytesPerSecond(flags),
                FollowerRun.from(invocation));
        try (FilerClient filer = FilerAccess.await(invocation, tool, "filer");
                Follower gateway = BucketGateway.start(
                        filer,
                        options,
                        context.clock(),
                        context.ticker(),
                        context.random().get())) {
            return FollowerRun.untilStopped(invocation, tool, List.of(gateway));
        }
    }
}
