package dev.kelpfs.namespace.subscription;

import dev.kelpfs.entry.EntryName;
import dev.kelpfs.wire.filer.EventNotification;
import dev.kelpfs.wire.filer.SubscribeMetadataRequest;
import dev.kelpfs.wire.filer.SubscribeMetadataResponse;
import java.util.List;
import java.util.Set;

/**
 * Selects the events for a subscriber. An event is sent if its old or new path starts with one of the prefixes or is
 * directly in one of the directories, and the subscriber does not already have the change. Immutable. Source:
 * docs/protocol/filer.md, Subscriptions.
 */
final class EventFilter {
    private final String prefix;
    private final List<String> prefixes;
    private final Set<String> directories;
    private final int signature;

    EventFilter(SubscribeMetadataRequest request) {
        this.prefix = request.getPathPrefix();
        this.prefixes = List.copyOf(request.getPathPrefixesList());
        this.directories = Set.copyOf(request.getDirectoriesList());
        this.signature = request.getSignature();
    }

    boolean matches(SubscribeMetadataResponse event) {
        EventNotification change = event.getEventNotification();
        if (signature != 0 && change.getSignaturesList().contains(signature)) return false;
        return (change.hasOldEntry()
                        && matches(event.getDirectory(), change.getOldEntry().getName()))
                || (change.hasNewEntry()
                        && matches(
                                change.getNewParentPath(), change.getNewEntry().getName()));
    }

    private boolean matches(String directory, String name) {
        if (directories.contains(directory)) return true;
        String path = new EntryName(directory, name).path();
        return path.startsWith(prefix) || prefixes.stream().anyMatch(path::startsWith);
    }
}
