package dev.kelpfs.filer.replication;

import dev.kelpfs.client.KelpClient;
import dev.kelpfs.client.KelpException;
import dev.kelpfs.wire.kelp.FilerGroupRecord;
import dev.kelpfs.wire.kelp.KnownNames;
import dev.kelpfs.wire.kelp.MastersGrpc;
import dev.kelpfs.wire.kelp.RegisteredFiler;
import io.grpc.Status;
import java.util.List;
import java.util.concurrent.TimeUnit;

/** Reads and updates the masters' record of a filer group. Calls fail fast if no master responds. */
record GroupRecords(KelpClient masters, String group) {
    private static final long RPC_TIMEOUT_SECONDS = 3;

    /** Returns the record, which has version 0 if no store has claimed the group. */
    FilerGroupRecord read() throws KelpException {
        return exchange(FilerGroupRecord.newBuilder().setGroup(group).build());
    }

    /**
     * Replaces the record that {@code next} was derived from.
     *
     * @return false if it has changed since it was read
     */
    boolean replace(FilerGroupRecord next) throws KelpException {
        FilerGroupRecord update =
                next.toBuilder().setVersion(next.getVersion() + 1).build();
        return exchange(update).equals(update);
    }

    /** Returns whether a call failed because the masters are SeaweedFS's, which keep no such records. */
    static boolean isUnsupported(KelpException failure) {
        return Status.fromThrowable(failure).getCode() == Status.Code.UNIMPLEMENTED;
    }

    /** Returns the group's stores that the masters have seen, running or not. */
    List<RegisteredFiler> registered() throws KelpException {
        return masters.filers().stream()
                .map(KnownNames::getFiler)
                .filter(filer -> filer.getGroup().equals(group) && filer.getStore() != 0)
                .toList();
    }

    private FilerGroupRecord exchange(FilerGroupRecord record) throws KelpException {
        return masters.callLeader(
                "filer group lookup",
                leader -> MastersGrpc.newBlockingStub(leader.getChannel())
                        .withDeadlineAfter(RPC_TIMEOUT_SECONDS, TimeUnit.SECONDS)
                        .updateFilerGroup(record));
    }
}
