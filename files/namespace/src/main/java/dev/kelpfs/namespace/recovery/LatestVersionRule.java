package dev.kelpfs.namespace.recovery;

import dev.kelpfs.entry.EntryPath;
import dev.kelpfs.namespace.store.EntryReader;
import dev.kelpfs.wire.filer.Entry;
import java.io.IOException;
import java.util.Optional;

/** Decides whether a restored version of an object becomes the latest. Must be thread-safe. */
@FunctionalInterface
public interface LatestVersionRule {
    /**
     * Returns the entry that an object's versions directory must have now, or empty if it stays as it is.
     *
     * @param entries the restore's transaction, which has written the version
     * @param versions the versions directory, which may not exist
     * @param restored the version, which is in that directory or, as the null version, beside it
     * @param isUndelete false if the state at a time or in a snapshot is restored
     */
    Optional<Entry> afterRestore(
            EntryReader entries, EntryPath bucket, EntryPath versions, EntryPath restored, boolean isUndelete)
            throws IOException;
}
