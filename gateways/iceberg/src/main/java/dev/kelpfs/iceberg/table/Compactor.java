package dev.kelpfs.iceberg.table;

import dev.kelpfs.core.DriverLibraries;
import java.io.IOException;
import java.util.Optional;
import java.util.ServiceLoader;
import java.util.function.Predicate;
import org.apache.iceberg.Table;

/**
 * Merges small data files; an optional plug-in, found with {@link ServiceLoader}. Thread-safe.
 *
 * <p>Source: docs/design/tables.md, Compaction.
 */
public interface Compactor {
    /**
     * Rewrites the files of a table's current snapshot that are worth it. Its rows stay the same, and a concurrent commit that
     * conflicts with the rewrite takes precedence.
     *
     * @param targetBytes the size of the new files
     * @param isOwn tests whether the file at a URL is within the table's locations; no other may be read
     */
    void compact(Table table, long targetBytes, Predicate<String> isOwn) throws IOException;

    /** Returns the plug-in, if it is installed. */
    static Optional<Compactor> installed() {
        class Holder {
            static final Optional<Compactor> FOUND = ServiceLoader.load(Compactor.class, DriverLibraries.loader())
                    .findFirst();
        }
        return Holder.FOUND;
    }
}
