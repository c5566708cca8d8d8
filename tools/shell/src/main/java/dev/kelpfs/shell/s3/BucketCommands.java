package dev.kelpfs.shell.s3;

import dev.kelpfs.admin.CommandException;
import dev.kelpfs.admin.ServerCallException;
import dev.kelpfs.admin.files.Buckets;
import dev.kelpfs.admin.files.EntryWalk;
import dev.kelpfs.admin.files.ObjectCount;
import dev.kelpfs.admin.iam.IdentityFiles;
import dev.kelpfs.core.KelpVersion;
import dev.kelpfs.flags.Flag;
import dev.kelpfs.repair.cluster.CollectionTotals;
import dev.kelpfs.shell.command.CommandRun;
import dev.kelpfs.shell.command.ShellCommand;
import dev.kelpfs.wire.filer.Entry;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.Function;

/** Commands that create, list, configure and delete buckets. */
public final class BucketCommands {
    private static final Flag NAME = Flag.text("name", "", "bucket name");
    private static final long MAX_COUNTED_ENTRIES = 100_000;

    private BucketCommands() {}

    public static List<ShellCommand> all() {
        return List.of(
                ShellCommand.named("s3.bucket.list", "list buckets")
                        .description(
                                "Lists all buckets with the size of all their versions, the number of current objects, quota and owner. A count that ends in + has stopped early.")
                        .flags(
                                Flag.toggle(
                                        "exact",
                                        false,
                                        "count all objects; by default, counting stops after 100,000 entries of a bucket"),
                                CommandRun.FORMAT)
                        .runs(BucketCommands::list),
                ShellCommand.named("s3.bucket.create", "create a bucket")
                        .description("Creates a bucket. -withLock enables Object Lock and versioning.\nExample:"
                                + " s3.bucket.create -name=pictures -owner=anna")
                        .flags(
                                NAME,
                                Flag.text("owner", "", "user that owns the bucket"),
                                Flag.toggle("withLock", false, "enable Object Lock; cannot be disabled later"))
                        .runs(BucketCommands::create),
                ShellCommand.named("s3.bucket.delete", "delete a bucket and all its objects")
                        .description(
                                "Deletes a bucket and all its contents. Fails if any object is protected by Object Lock."
                                        + "\nExample: s3.bucket.delete -name=pictures")
                        .flags(NAME)
                        .runs(BucketCommands::delete),
                ShellCommand.named("s3.bucket.owner", "show or set a bucket's owner")
                        .description("Shows the bucket owner. Use -owner to set it, or -delete to remove it.\nExample:"
                                + " s3.bucket.owner -name=pictures -owner=anna")
                        .flags(
                                NAME,
                                Flag.text("owner", "", "new owner"),
                                Flag.toggle("delete", false, "remove the owner"))
                        .mutatesOnlyWith("owner", "delete")
                        .runs(BucketCommands::owner),
                ShellCommand.named("s3.bucket.versioning", "show or set bucket versioning")
                        .description("Shows the versioning status. Use -enable or -suspend to change it."
                                + "\nExample: s3.bucket.versioning -name=pictures -enable")
                        .flags(
                                NAME,
                                Flag.toggle("enable", false, "enable versioning"),
                                Flag.toggle("suspend", false, "suspend versioning"),
                                Flag.text("status", "", "Enabled or Suspended; an alternative to -enable and -suspend"))
                        .mutatesOnlyWith("enable", "suspend", "status")
                        .runs(BucketCommands::versioning),
                ShellCommand.named("s3.bucket.lock", "show or enable Object Lock")
                        .description("Shows whether Object Lock is enabled on a bucket. -enable turns it on"
                                + " permanently, and also enables versioning."
                                + "\nExample: s3.bucket.lock -name=pictures -enable")
                        .flags(NAME, Flag.toggle("enable", false, "enable Object Lock"))
                        .mutatesOnlyWith("enable")
                        .runs(BucketCommands::lock),
                VersionsAudit.command());
    }

    /** Returns a function from a bucket's name to its usage. */
    static Function<String, CollectionTotals> sizes(CommandRun run) throws ServerCallException {
        Map<String, CollectionTotals> byName =
                CollectionTotals.byName(run.admin().masters().clusterWithUsage());
        String group = run.admin().filerGroup().isEmpty() ? "" : run.admin().filerGroup() + "_";
        return bucket -> CollectionTotals.of(byName, group + bucket);
    }

    private record BucketRow(String name, long size, long objects, boolean isExact, long quota, String owner) {
        @Override
        public String toString() {
            return "  " + name + "\tsize:" + size + "\tobjects:" + objects + (isExact ? "" : "+")
                    + (quota <= 0 ? "" : "\tquota:" + quota + "\tusage:" + 100 * size / quota + "%")
                    + (owner.isEmpty() ? "" : "\towner:\"" + owner + "\"");
        }
    }

    private static void list(CommandRun run) throws CommandException, IOException {
        Function<String, CollectionTotals> sizes = sizes(run);
        List<BucketRow> buckets = new ArrayList<>();
        Buckets all = Buckets.of(run.admin());
        long maxEntries = run.flags().isOn("exact") ? Long.MAX_VALUE : MAX_COUNTED_ENTRIES;
        for (Entry bucket : all.all()) {
            CollectionTotals total = sizes.apply(bucket.getName());
            ObjectCount count = ObjectCount.of(all.filer(), all.path(bucket.getName()), maxEntries);
            buckets.add(new BucketRow(
                    bucket.getName(),
                    total.liveBytes(),
                    count.objects(),
                    count.isExact(),
                    bucket.getQuota(),
                    Buckets.text(bucket, Buckets.CREATOR)));
        }
        if (run.wantsJson()) run.json(buckets);
        else buckets.forEach(run.out()::println);
    }

    private static void create(CommandRun run) throws CommandException, IOException {
        Buckets buckets = Buckets.of(run.admin());
        String name = run.required("name");
        String owner = run.flags().text("owner");
        Buckets.Change ownership = owner.isEmpty() ? _ -> {} : ownerChange(run, owner);
        buckets.create(name, run.admin().clock().instant(), bucket -> {
            ownership.apply(bucket);
            if (run.flags().isOn("withLock")) Buckets.enableLock(bucket);
        });
        run.out().println("created bucket " + name);
    }

    private static Buckets.Change ownerChange(CommandRun run, String owner) throws CommandException, IOException {
        return Buckets.ownedBy(owner, IdentityFiles.of(run.admin()).account(owner, run));
    }

    private static void delete(CommandRun run) throws CommandException, IOException {
        Buckets buckets = Buckets.of(run.admin());
        Entry bucket = buckets.required(run.required("name"));
        // A Kelp filer rejects the deletion of locked objects atomically. A SeaweedFS filer would delete them.
        if (bucket.containsExtended(Buckets.LOCK)
                && !KelpVersion.isKelp(buckets.filer().configuration().getVersion()))
            requireUnlocked(run, buckets, bucket.getName());
        buckets.filer().delete(buckets.directory(), bucket.getName(), true);
        run.out().println("deleted bucket " + bucket.getName());
    }

    private static void requireUnlocked(CommandRun run, Buckets buckets, String bucket)
            throws CommandException, IOException {
        long now = run.admin().clock().instant().getEpochSecond();
        List<String> locked = new ArrayList<>(1);
        new EntryWalk(buckets.filer()).below(buckets.path(bucket), (directory, entry) -> {
            String until = Buckets.text(entry, "Seaweed-X-Amz-Retention-Until-Date");
            boolean isRetained = until.matches("[0-9]{1,18}") && Long.parseLong(until) > now;
            boolean isHeld = Buckets.text(entry, "Seaweed-X-Amz-Legal-Hold").equals("ON");
            if (locked.isEmpty() && (isRetained || isHeld)) locked.add(EntryWalk.join(directory, entry.getName()));
        });
        if (!locked.isEmpty())
            throw new CommandException(
                    "cannot delete the bucket: " + locked.getFirst() + " is protected by Object Lock");
    }

    private static void owner(CommandRun run) throws CommandException, IOException {
        Buckets buckets = Buckets.of(run.admin());
        Entry bucket = buckets.required(run.required("name"));
        String owner = run.flags().text("owner");
        if (run.flags().isOn("delete"))
            bucket = buckets.change(
                    run.required("name"),
                    changed -> changed.removeExtended(Buckets.CREATOR).removeExtended(Buckets.OWNER));
        else if (!owner.isEmpty()) bucket = buckets.change(run.required("name"), ownerChange(run, owner));
        run.out().println("owner: " + Buckets.text(bucket, Buckets.CREATOR));
    }

    private static void versioning(CommandRun run) throws CommandException, IOException {
        Buckets buckets = Buckets.of(run.admin());
        Entry bucket = buckets.required(run.required("name"));
        String status = run.flags().text("status");
        if (!List.of("", Buckets.ENABLED, "Suspended").contains(status))
            throw new CommandException("-status must be Enabled or Suspended, got " + status);
        boolean enables = run.flags().isOn("enable") || status.equals(Buckets.ENABLED);
        boolean suspends = run.flags().isOn("suspend") || status.equals("Suspended");
        if (enables && suspends) throw new CommandException("-enable and -suspend are mutually exclusive");
        if (enables || suspends) bucket = buckets.change(run.required("name"), Buckets.versioning(enables));
        String now = Buckets.text(bucket, Buckets.VERSIONING);
        run.out().println("versioning: " + (now.isEmpty() ? "never enabled" : now));
    }

    private static void lock(CommandRun run) throws CommandException, IOException {
        Buckets buckets = Buckets.of(run.admin());
        Entry bucket = buckets.required(run.required("name"));
        if (run.flags().isOn("enable")) bucket = buckets.change(run.required("name"), Buckets::enableLock);
        run.out().println("object lock: " + (bucket.containsExtended(Buckets.LOCK) ? Buckets.ENABLED : "Disabled"));
    }
}
