package dev.kelpfs.namespace;

import dev.kelpfs.wire.filer.Entry;
import dev.kelpfs.wire.filer.SubscribeMetadataResponse;
import java.util.Optional;

/**
 * The result of a write.
 *
 * @param entry the entry as now stored
 * @param event the event, or empty if the entry did not change or has no events
 */
public record Written(Entry entry, Optional<SubscribeMetadataResponse> event) {}
