package dev.kelpfs.namespace;

import dev.kelpfs.wire.filer.Entry;
import java.util.Optional;

/**
 * Computes an entry's new state from its current state, which is empty if the entry does not exist. May run more than
 * once, so it must not have side effects. Returning the current entry changes nothing.
 */
@FunctionalInterface
public interface EntryEdit {
    /**
     * Computes the new state.
     *
     * @throws NamespaceException if the current state does not allow the change
     */
    Entry apply(Optional<Entry> current) throws NamespaceException;
}
