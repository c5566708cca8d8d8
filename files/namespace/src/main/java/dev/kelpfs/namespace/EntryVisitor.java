package dev.kelpfs.namespace;

import dev.kelpfs.wire.filer.Entry;
import java.io.IOException;

/**
 * Receives the entries of a directory. May block, since no locks are held and no iterators are open during the call.
 */
@FunctionalInterface
public interface EntryVisitor {
    /**
     * Visits one entry.
     *
     * @return false to stop
     */
    boolean visit(Entry entry) throws IOException;
}
