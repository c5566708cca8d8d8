package dev.kelpfs.admin.files;

import dev.kelpfs.entry.EntryName;
import dev.kelpfs.filerclient.ChangeStream;
import dev.kelpfs.filerclient.FilerClient;
import dev.kelpfs.sync.follow.Change;
import dev.kelpfs.wire.filer.SubscribeMetadataRequest;
import dev.kelpfs.wire.filer.SubscribeMetadataResponse;
import java.io.IOException;
import java.util.Optional;

/** Reads a filer's change log up to the present. */
public final class PastChanges {
    private PastChanges() {}

    /** Callback for each change. */
    @FunctionalInterface
    public interface Visitor {
        void visit(Change change) throws IOException;
    }

    /**
     * Visits all changes after a given time, in order.
     *
     * @param nanos an earlier value of {@link FilerClient#latestChangeNanos}; 0 if the filer does not report one, in
     *     which case nothing is visited
     * @return the change log timestamp up to which the log was read
     */
    public static long visit(FilerClient filer, long nanos, Visitor visitor) throws IOException {
        long until = filer.latestChangeNanos();
        if (nanos == 0 || until <= nanos) return nanos;
        // Omit the client id, because the filer may not have noticed yet that the previous stream ended.
        SubscribeMetadataRequest request = SubscribeMetadataRequest.newBuilder()
                .setClientName("admin")
                .setPathPrefix("/")
                .setSinceNs(nanos)
                .setUntilNs(until)
                .build();
        try (ChangeStream changes = filer.follow(request)) {
            for (Optional<SubscribeMetadataResponse> next = changes.next(); next.isPresent(); next = changes.next()) {
                Optional<Change> change = Change.of(next.get());
                if (change.isPresent()) visitor.visit(change.get());
            }
        }
        return until;
    }

    /** Like {@link #visit}, but visits the entries that were created or modified. */
    public static void entries(FilerClient filer, long nanos, EntryWalk.Visitor visitor) throws IOException {
        visit(filer, nanos, change -> {
            if (change.after().isEmpty()) return;
            visitor.visit(
                    EntryName.of(change.after().get().path()).directory(),
                    change.after().get().entry());
        });
    }
}
