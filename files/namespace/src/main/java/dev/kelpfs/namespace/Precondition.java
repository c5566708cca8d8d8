package dev.kelpfs.namespace;

import dev.kelpfs.entry.ImpliedDirectory;
import dev.kelpfs.namespace.NamespaceException.Reason;
import dev.kelpfs.wire.filer.Entry;
import java.util.Optional;

/**
 * A condition on an entry's current state, checked atomically with the change. May be called more than once and must
 * not have side effects.
 */
@FunctionalInterface
public interface Precondition {
    Precondition NONE = current -> {};

    Precondition ABSENT = current -> {
        if (ImpliedDirectory.hide(current).isPresent())
            throw new NamespaceException(Reason.ALREADY_EXISTS, current.get().getName());
    };

    /**
     * Checks the condition.
     *
     * @throws NamespaceException if it does not hold
     */
    void check(Optional<Entry> current) throws NamespaceException;

    default Precondition and(Precondition other) {
        return current -> {
            check(current);
            other.check(current);
        };
    }
}
