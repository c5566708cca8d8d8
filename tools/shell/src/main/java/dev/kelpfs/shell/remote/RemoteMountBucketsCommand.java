package dev.kelpfs.shell.remote;

import dev.kelpfs.admin.CommandException;
import dev.kelpfs.filerclient.FilerClient;
import dev.kelpfs.flags.Flag;
import dev.kelpfs.remote.RemoteStorage;
import dev.kelpfs.shell.command.CommandRun;
import dev.kelpfs.shell.command.ShellCommand;
import dev.kelpfs.wire.remote.RemoteStorageLocation;
import java.io.IOException;
import java.nio.file.Path;
import java.nio.file.PathMatcher;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Pattern;

/** The {@code remote.mount.buckets} command. Source: docs/protocol/shell.md, Command overview. */
final class RemoteMountBucketsCommand {
    /** Suffix that {@code weed filer.remote.gateway} appends to the names of buckets that it creates. */
    private static final Pattern RANDOM_SUFFIX = Pattern.compile("-\\d{4}$");

    static final ShellCommand COMMAND = ShellCommand.named(
                    "remote.mount.buckets", "mount all remote buckets as local buckets")
            .description("""
                Mounts each remote bucket as a local bucket with the same name; see remote.mount. Buckets that are already
                mounted are skipped. Without -apply, only lists the buckets.

                    remote.mount.buckets -remote=cloud1 -bucketPattern=photos-* -apply""")
            .flags(
                    Flag.text("remote", "", "name of the remote storage"),
                    Flag.text("bucketPattern", "", "mount only buckets that match this pattern, e.g. photos-*"),
                    Flag.toggle("trimBucketSuffix", true, "strip the four-digit suffix added by filer.remote.gateway"),
                    Flag.toggle("apply", false, "mount the buckets; without this flag, do a dry run"))
            .runs(RemoteMountBucketsCommand::run);

    private RemoteMountBucketsCommand() {}

    private static void run(CommandRun run) throws CommandException, IOException {
        FilerClient filer = run.filer();
        RemoteDefinitions definitions = new RemoteDefinitions(filer, run.admin().clock());
        String storage = run.required("remote");
        Map<String, String> bucketsByPath = new TreeMap<>();
        try (RemoteStorage remote = definitions.open(storage)) {
            PathMatcher matcher = FileFilter.pattern(run, "bucketPattern", true);
            String parent = filer.configuration().getDirBuckets();
            for (String bucket : remote.buckets()) {
                if (!matcher.matches(Path.of(bucket))) continue;
                String name = run.flags().isOn("trimBucketSuffix")
                        ? RANDOM_SUFFIX.matcher(bucket).replaceFirst("")
                        : bucket;
                String other = bucketsByPath.put(parent + "/" + name, bucket);
                if (other != null) {
                    throw new CommandException(other + " and " + bucket + " would both be mounted as " + name
                            + "; use -trimBucketSuffix=false");
                }
            }
        }
        bucketsByPath.keySet().removeAll(definitions.mounts().all().keySet());
        for (Map.Entry<String, String> mount : bucketsByPath.entrySet()) {
            run.out().println(mount.getKey() + " " + storage + "/" + mount.getValue());
            if (!run.flags().isOn("apply")) continue;
            RemoteMountCommand.mount(
                    run,
                    filer,
                    definitions,
                    mount.getKey(),
                    RemoteStorageLocation.newBuilder()
                            .setName(storage)
                            .setBucket(mount.getValue())
                            .setPath("/")
                            .build(),
                    false);
        }
        if (bucketsByPath.isEmpty()) run.out().println("no unmounted buckets found in " + storage);
        else if (!run.flags().isOn("apply"))
            run.out().println("dry run: nothing mounted; use -apply to mount the buckets");
    }
}
