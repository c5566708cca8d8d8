package dev.kelpfs.shell.fs;

import dev.kelpfs.admin.files.EntryWalk;
import dev.kelpfs.filerclient.ChangeStream;
import dev.kelpfs.filerclient.FilerClient;
import dev.kelpfs.wire.filer.EventNotification;
import dev.kelpfs.wire.filer.SubscribeMetadataRequest;
import dev.kelpfs.wire.filer.SubscribeMetadataResponse;
import java.io.IOException;
import java.util.Optional;

/** Reads the entries created or modified since a given time from the filer's change log. */
public final class ChangedEntries {
    private ChangedEntries() {}

    /**
     * Visits the entries in change order; an entry that changed twice is visited twice.
     *
     * @param sinceNanos nanoseconds since the epoch, by the filer's clock
     * @throws IOException on failure, including if the filer no longer retains events from that time
     */
    public static void visit(FilerClient filer, long sinceNanos, EntryWalk.Visitor visitor) throws IOException {
        long until = filer.latestChangeNanos();
        if (until <= sinceNanos) return;
        SubscribeMetadataRequest request = SubscribeMetadataRequest.newBuilder()
                .setClientName("shell")
                .setClientId((int) sinceNanos)
                .setPathPrefix("/")
                .setSinceNs(sinceNanos)
                .setUntilNs(until)
                .build();
        try (ChangeStream changes = filer.follow(request)) {
            for (Optional<SubscribeMetadataResponse> next = changes.next(); next.isPresent(); next = changes.next()) {
                EventNotification event = next.get().getEventNotification();
                if (event.hasNewEntry()) visitor.visit(event.getNewParentPath(), event.getNewEntry());
            }
        }
    }
}
