package dev.kelpfs.filerstore;

import dev.kelpfs.core.ConflictingStateException;
import java.io.IOException;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Directories with so many names that the database keeps no list of them: {@code superLargeDirectories} in {@code filer.toml}. What is
 * directly in them can be found, written and deleted by name only.
 *
 * @param paths without a slash at the end
 */
public record UnlistedDirectories(Set<String> paths) {
    public static UnlistedDirectories of(StoreSettings settings) {
        return new UnlistedDirectories(settings.texts("superLargeDirectories").stream()
                .map(path -> path.endsWith("/") ? path.substring(0, path.length() - 1) : path).collect(Collectors.toUnmodifiableSet()));
    }

    public boolean contains(String directory) {
        return paths.contains(directory);
    }

    /** @throws IOException if there is no list of that directory: an empty one would say that nothing is in it */
    public void requireList(String directory) throws IOException {
        if (!contains(directory)) return;
        throw new ConflictingStateException(directory + " is in superLargeDirectories in filer.toml and has no listing, so it cannot be listed, renamed or" + " deleted; its files can still be read, written and deleted by name");
    }

    /** @throws IOException if there is no list of that directory, or of one below it */
    public void requireLists(String directory) throws IOException {
        requireList(directory);
        String below = directory.endsWith("/") ? directory : directory + "/";
        for (String path : paths) {
            if (path.startsWith(below)) requireList(path);
        }
    }
}
