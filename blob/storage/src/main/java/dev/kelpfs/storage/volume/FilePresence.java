package dev.kelpfs.storage.volume;

import dev.kelpfs.disk.Disk;
import java.nio.file.Path;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Detects that a volume's open data file has been unlinked or replaced. Writes to such a file would be lost when the
 * process exits. Thread-safe.
 */
final class FilePresence {
    private @Nullable FileGeneration checked;
    private Object identity = "";
    private boolean differed;

    /**
     * Checks the file that changes are written to.
     *
     * @return a description of the problem, or empty if the path still refers to the open file
     */
    synchronized Optional<String> problem(Disk disk, FileGeneration generation, Path path) {
        Optional<Object> found = disk.identity(path);
        if (found.isEmpty()) {
            return Optional.of(
                    path + " has disappeared; mount its disk or restore it from a copy, then restart the server");
        }
        if (checked != generation) {
            checked = generation;
            identity = found.get();
            differed = false;
            return Optional.empty();
        }
        boolean differs = !found.get().equals(identity);
        // Require two consecutive mismatches, because a vacuum renames its file shortly before the generation changes.
        boolean isReplaced = differs && differed;
        differed = differs;
        return isReplaced
                ? Optional.of(path + " was replaced while in use; restart the server to use the new file")
                : Optional.empty();
    }
}
