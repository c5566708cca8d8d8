package dev.kelpfs.shell.cluster;

import dev.kelpfs.admin.CommandException;
import dev.kelpfs.admin.CurrentFiler;
import dev.kelpfs.admin.MasterRpc;
import dev.kelpfs.admin.ServerCallException;
import dev.kelpfs.core.ServerAddress;
import dev.kelpfs.filerclient.FilerClient;
import dev.kelpfs.filerclient.FilerException;
import dev.kelpfs.flags.Flag;
import dev.kelpfs.repair.cluster.ClusterView;
import dev.kelpfs.repair.cluster.CollectionTotals;
import dev.kelpfs.shell.command.CommandRun;
import dev.kelpfs.shell.command.ShellCommand;
import dev.kelpfs.wire.filer.Entry;
import dev.kelpfs.wire.master.CollectionDeleteRequest;
import io.grpc.Status;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/** Commands that list and delete collections. */
public final class CollectionCommands {
    /** Attribute that marks a bucket with Object Lock enabled. Source: docs/protocol/s3.md, Object Lock. */
    private static final String OBJECT_LOCK_ATTRIBUTE = "Seaweed-X-Amz-Object-Lock-Enabled";

    private static final String UNNAMED = "_default_";
    private static final Duration POLL_INTERVAL = Duration.ofMillis(500);
    /** Maximum number of polls for the deletion to be confirmed; long enough for two heartbeats from every server. */
    private static final int MAX_POLLS = 25;

    private CollectionCommands() {}

    public static List<ShellCommand> all() {
        return List.of(
                ShellCommand.named("collection.list", "list all collections")
                        .description(
                                "Lists the collections and their usage. Each volume is counted once, regardless of its number of"
                                        + " replicas.")
                        .flags(CommandRun.FORMAT)
                        .runs(CollectionCommands::list),
                ShellCommand.named("collection.delete", "delete a collection and all its volumes")
                        .description("""
                Deletes all volumes of a collection, and all files in them, from every server. Without -apply, does a dry run.
                Rejected if the collection holds a bucket's data (s3.bucket.delete removes both data and metadata), or
                while an offline filer may have files in it. Example: collection.delete -collection=pics -apply""")
                        .flags(
                                Flag.text(
                                        "collection", "", "collection name; use _default_ for the unnamed collection"),
                                Flag.toggle("apply", false, "delete the collection; without this flag, do a dry run"),
                                Flag.toggle(
                                        "withBucket",
                                        false,
                                        "delete even if it holds a bucket's data; the objects stay listed but become unreadable"),
                                Flag.toggle("force", false, "legacy alias for -apply"))
                        .needsLock()
                        .runs(CollectionCommands::delete));
    }

    private static void list(CommandRun run) throws CommandException, ServerCallException {
        boolean json = run.wantsJson();
        MasterRpc masters = run.admin().masters();
        Map<String, CollectionTotals> byName = CollectionTotals.byName(masters.clusterWithUsage());
        List<CollectionTotals> totals = Stream.concat(masters.collections().stream(), byName.keySet().stream())
                .distinct()
                .sorted()
                .map(name -> CollectionTotals.of(byName, name))
                .toList();
        if (json) {
            run.json(totals);
            return;
        }
        totals.forEach(total -> run.out().println(total));
        run.out().println("Total " + totals.size() + " collections.");
    }

    private static void delete(CommandRun run) throws CommandException, ServerCallException, InterruptedException {
        String name = run.required("collection");
        String collection = name.equals(UNNAMED) ? "" : name;
        MasterRpc masters = run.admin().masters();
        long replicas = replicas(masters, collection);
        if (replicas == 0 && !masters.collections().contains(collection)) {
            throw new CommandException(
                    "collection " + name + " not found; run collection.list to see the available collections");
        }
        // If both -force and -apply are set, the legacy -force wins, for compatibility with existing scripts.
        boolean legacy = run.flags().isExplicitlySet("force");
        if (legacy) run.err().println("-force is a legacy alias for -apply");
        boolean apply = run.flags().isOn(legacy ? "force" : "apply");
        if (!apply) {
            run.out()
                    .println("dry run: would delete " + replicas + " volume replicas of collection " + name
                            + "; use -apply to delete them");
            return;
        }
        requireNoBucket(run, collection);
        CollectionDeleteRequest request =
                CollectionDeleteRequest.newBuilder().setName(collection).build();
        masters.callLeader(
                "deleting collection " + name, MasterRpc.LONG_TIMEOUT, stub -> stub.collectionDelete(request));
        for (int poll = 1; replicas(masters, collection) > 0; poll++) {
            if (poll == MAX_POLLS) {
                throw new CommandException("collection " + name + " was deleted, but servers still report "
                        + replicas(masters, collection) + " replicas of its volumes; check again with volume.list");
            }
            run.admin().ticker().sleep(POLL_INTERVAL);
        }
        run.out().println("collection " + name + " is deleted");
    }

    /**
     * Checks that no filer has a bucket with this name. A bucket's data is in the collection of the same name, and
     * filers in other groups have their own buckets.
     */
    private static void requireNoBucket(CommandRun run, String collection) throws CommandException {
        if (collection.isEmpty()) return;
        CurrentFiler current = run.admin().filer();
        try {
            requireNoBucket(run, collection, current.client(), current.address());
            for (ServerAddress other : current.others(run.admin().masters().filers())) {
                try (FilerClient filer = current.connect(other)) {
                    requireNoBucket(run, collection, filer, other);
                }
            }
        } catch (ServerCallException e) {
            // A cluster without a filer has no buckets.
            if (e.code() != Status.Code.NOT_FOUND) throw unreachable(e);
        } catch (FilerException e) {
            throw unreachable(e);
        }
    }

    private static CommandException unreachable(Exception failed) {
        return new CommandException(
                "cannot check with the filers whether the collection holds a bucket's data: " + failed.getMessage());
    }

    private static void requireNoBucket(CommandRun run, String collection, FilerClient filer, ServerAddress address)
            throws CommandException, FilerException {
        String buckets = filer.configuration().getDirBuckets();
        Optional<Entry> bucket = filer.find((buckets.isEmpty() ? "/buckets" : buckets) + "/" + collection);
        if (bucket.isEmpty() || !bucket.get().getIsDirectory()) return;
        String of =
                "collection " + collection + " holds the data of bucket " + collection + " on filer " + address.http();
        if (bucket.get().containsExtended(OBJECT_LOCK_ATTRIBUTE)) {
            throw new CommandException(of + ", which has Object Lock enabled; use s3.bucket.delete -name=" + collection
                    + ", which succeeds only if no object is locked");
        }
        if (run.flags().isOn("withBucket")) return;
        throw new CommandException(of + "; use s3.bucket.delete -name=" + collection
                + " to delete both, or -withBucket to delete only the data and leave the objects unreadable");
    }

    private static long replicas(MasterRpc masters, String collection) throws ServerCallException {
        ClusterView cluster = masters.cluster();
        return cluster.replicas()
                        .filter(replica -> replica.info().getCollection().equals(collection))
                        .count()
                + cluster.diskShards().stream()
                        .filter(shards -> shards.info().getCollection().equals(collection))
                        .count();
    }
}
