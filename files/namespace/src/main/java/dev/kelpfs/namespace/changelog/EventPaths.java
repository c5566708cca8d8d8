package dev.kelpfs.namespace.changelog;

import dev.kelpfs.entry.EntryPath;
import dev.kelpfs.wire.filer.EventNotification;
import dev.kelpfs.wire.filer.SubscribeMetadataResponse;
import java.util.LinkedHashSet;
import java.util.Set;

/** Extracts the paths from events. */
public final class EventPaths {
    private EventPaths() {}

    /** Returns the changed paths: none, one, or the new and old paths of a rename. */
    public static Set<EntryPath> of(SubscribeMetadataResponse event) {
        EventNotification change = event.getEventNotification();
        Set<EntryPath> paths = new LinkedHashSet<>();
        if (change.hasNewEntry())
            paths.add(
                    EntryPath.of(change.getNewParentPath(), change.getNewEntry().getName()));
        if (change.hasOldEntry())
            paths.add(EntryPath.of(event.getDirectory(), change.getOldEntry().getName()));
        return paths;
    }
}
