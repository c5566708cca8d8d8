package dev.kelpfs.storage.volume;

import dev.kelpfs.disk.Disk;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Notices that the data file of a volume was removed from its directory, or replaced by another one, while it is open. What is
 * written then is lost when the process ends. Safe for all threads.
 */
final class FilePresence {
    private @Nullable FileGeneration checked;
    private Object identity = "";
    private boolean differed;

    /** @return for people; empty if the path names the open file */
    synchronized Optional<String> problem(Disk disk, FileGeneration generation) {
        Optional<Object> found = disk.identity(generation.datPath);
        if (found.isEmpty()) {
            return Optional.of(generation.datPath + " has disappeared; mount its disk or restore it from a copy, then restart the server");
        }
        if (checked != generation) {
            checked = generation;
            identity = found.get();
            differed = false;
            return Optional.empty();
        }
        boolean differs = !found.get().equals(identity);
        // A vacuum renames its file shortly before the generation changes.
        boolean isReplaced = differs && differed;
        differed = differs;
        return isReplaced ? Optional.of(generation.datPath + " was replaced while in use; restart the server to use the new file")
                : Optional.empty();
    }
}
