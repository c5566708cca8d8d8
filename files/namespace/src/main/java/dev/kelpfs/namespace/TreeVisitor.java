package dev.kelpfs.namespace;

import dev.kelpfs.entry.EntryPath;
import dev.kelpfs.wire.filer.Entry;
import java.io.IOException;

/** Receives all entries below a directory. May block, and may delete visited entries. */
public interface TreeVisitor {
    /**
     * Called for every entry, before a directory's contents.
     *
     * @return false to skip a directory's contents, in which case {@link #leave} is not called for it
     */
    boolean enter(EntryPath path, Entry entry) throws NamespaceException, IOException;

    /** Called after the contents of a directory. */
    void leave(EntryPath path, Entry directory) throws NamespaceException, IOException;
}
