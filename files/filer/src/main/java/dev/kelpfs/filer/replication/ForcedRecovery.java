package dev.kelpfs.filer.replication;

import dev.kelpfs.client.KelpClient;
import dev.kelpfs.disk.Disk;
import dev.kelpfs.namespace.changelog.ChangeLog;
import dev.kelpfs.namespace.changelog.Replica;
import dev.kelpfs.namespace.store.Journal;
import dev.kelpfs.namespace.store.RocksDbStore;
import dev.kelpfs.rpc.RpcChannels;
import dev.kelpfs.wire.kelp.FilerGroupRecord;
import dev.kelpfs.wire.kelp.FilerMembership;
import dev.kelpfs.wire.kelp.KnownNames;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.random.RandomGenerator;

/**
 * Makes the store of a stopped filer the only copy of its group's metadata, after a majority of the group was lost for
 * good. The filer then starts standalone, and others can join it with empty stores. Changes that this store lacks are
 * lost. Not thread-safe. Source: docs/design/metadata-replication.md, Forced recovery.
 */
public final class ForcedRecovery implements AutoCloseable {
    private final RocksDbStore store;
    private final MembershipFile file;
    private final GroupRecords records;
    private final OtherFilers filers;
    private final ChangeLog log;

    private ForcedRecovery(
            RocksDbStore store, MembershipFile file, GroupRecords records, OtherFilers filers, ChangeLog log) {
        this.store = store;
        this.file = file;
        this.records = records;
        this.filers = filers;
        this.log = log;
    }

    /**
     * What a recovery would do.
     *
     * @param lastChange the time of the store's latest event; later changes are lost unless its Raft log has them
     * @param fenced the filers that the masters list for the group; none of them can serve its old store again
     * @param leader a running metadata leader, in which case recovery is neither needed nor safe
     */
    public record Plan(Optional<Instant> lastChange, List<String> fenced, Optional<String> leader) {}

    /**
     * The dependencies of a recovery.
     *
     * @param masters a client of the cluster's masters
     */
    public record Environment(
            Disk disk, InstantSource clock, RandomGenerator random, KelpClient masters, RpcChannels channels) {}

    /**
     * Opens a store: a member's replica, a copy of one, or a metadata backup.
     *
     * @throws IOException if the directory holds no store or a filer is using it
     */
    public static ForcedRecovery open(Path directory, String group, Environment environment) throws IOException {
        if (!environment.disk.exists(directory.resolve("CURRENT")))
            throw new IOException(directory + " does not contain a metadata store");
        RocksDbStore store = RocksDbStore.open(directory);
        try {
            return new ForcedRecovery(
                    store,
                    MembershipFile.beside(directory, environment.disk),
                    new GroupRecords(environment.masters, group),
                    new OtherFilers(environment.masters, environment.channels, group),
                    ChangeLog.open(store, environment.clock, environment.random));
        } catch (IOException | RuntimeException e) {
            store.close();
            throw e;
        }
    }

    /**
     * Describes the recovery without changing anything.
     *
     * @throws IOException if the store belongs to a different group, whose members would not be fenced
     */
    public Plan plan() throws IOException {
        for (KnownNames known : records.masters().filers()) {
            String group = known.getFiler().getGroup();
            if (known.getFiler().getStore() == log.signature() && !group.equals(records.group()))
                throw new IOException("this store belongs to another filer group; pass -filerGroup=" + group);
        }
        List<String> members = records.read().getMembersList();
        long nanos = store.lastNumber(Journal.EVENTS);
        return new Plan(
                nanos == 0 ? Optional.empty() : Optional.of(Instant.EPOCH.plusNanos(nanos)),
                members,
                filers.leaderAmong(members));
    }

    /** Fences the old members through the masters, then detaches the store. Can be repeated after a failure. */
    public void run() throws IOException {
        FilerGroupRecord record = records.read();
        long epoch = Math.max(
                        record.getEpoch(),
                        file.read().map(FilerMembership::getEpoch).orElse(0L))
                + 1;
        FilerGroupRecord recovered = record.toBuilder()
                .setStore(log.signature())
                .setEpoch(epoch)
                .setIsReplicated(false)
                .build();
        if (!records.replace(recovered))
            throw new IOException("the filer group changed during the recovery; nothing was changed, try again");
        // The store is not synced with every commit, so after a power loss only the log has the latest changes.
        Optional<FilerMembership> membership = file.read();
        if (membership.isPresent() && Replica.isReplica(store)) {
            RaftStore.replay(
                    file.log(),
                    UUID.fromString(membership.get().getRaftGroup()),
                    log.replicate(FilerGroup.identity(membership.get())),
                    store,
                    file.disk());
            store.sync();
        }
        file.delete();
        Replica.detach(store);
    }

    @Override
    public void close() throws IOException {
        store.close();
    }
}
