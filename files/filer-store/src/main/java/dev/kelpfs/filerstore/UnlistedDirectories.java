package dev.kelpfs.filerstore;

import dev.kelpfs.core.ConflictingStateException;
import java.io.IOException;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Directories so large that the database stores no listing for them ({@code superLargeDirectories} in
 * {@code filer.toml}). Their direct children can be read, written and deleted only by name.
 *
 * @param paths the directories, without trailing slashes; "/" is the root of the database, which for a path-specific store
 *     is its location
 */
public record UnlistedDirectories(Set<String> paths) {
    public static UnlistedDirectories of(StoreSettings settings) {
        return new UnlistedDirectories(settings.texts("superLargeDirectories").stream()
                .map(path -> path.length() > 1 && path.endsWith("/") ? path.substring(0, path.length() - 1) : path)
                .collect(Collectors.toUnmodifiableSet()));
    }

    public boolean contains(String directory) {
        return paths.contains(directory);
    }

    /**
     * Checks that a directory can be listed.
     *
     * @throws IOException if it has no listing, since an empty result would wrongly imply an empty directory
     */
    public void requireListable(String directory) throws IOException {
        if (!contains(directory)) return;
        throw new ConflictingStateException(directory
                + " is in superLargeDirectories in filer.toml and has no listing, so it cannot be listed, renamed or"
                + " deleted; its files can still be read, written and deleted by name");
    }

    /**
     * Checks that a directory tree can be listed.
     *
     * @throws IOException if the directory or any descendant has no listing
     */
    public void requireListableTree(String directory) throws IOException {
        requireListable(directory);
        String below = directory.endsWith("/") ? directory : directory + "/";
        for (String path : paths) {
            if (path.startsWith(below)) requireListable(path);
        }
    }
}
