package dev.kelpfs.identity.stored;

import dev.kelpfs.entry.EntryPath;
import dev.kelpfs.wire.filer.Entry;
import java.io.IOException;
import java.util.Optional;
import java.util.function.Consumer;

/** The filer operations that {@link IamFiles} needs. Gateways use their file tree, and tools a filer client. */
public interface IamStorage {
    Optional<Entry> find(EntryPath path) throws IOException;

    /** Passes each entry of a directory to the consumer, in name order. */
    void list(EntryPath directory, Consumer<Entry> each) throws IOException;

    /** Returns a file's content, decoded as UTF-8. */
    String text(Entry file) throws IOException;

    /** Runs an edit as one transaction. */
    <T> T change(Edit<T> edit) throws IOException;

    /** The body of a transaction; it may run more than once. */
    @FunctionalInterface
    interface Edit<T> {
        T run(Entries entries) throws IOException;
    }

    /** The entries as a transaction sees them. */
    interface Entries {
        Optional<Entry> find(EntryPath path) throws IOException;

        /** Creates or replaces a file, or deletes it if {@code file} is empty. */
        void set(EntryPath path, Optional<Entry> file) throws IOException;
    }
}
