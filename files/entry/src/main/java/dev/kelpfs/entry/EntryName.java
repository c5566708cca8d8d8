package dev.kelpfs.entry;

import dev.kelpfs.wire.filer.CreateEntryRequest;
import dev.kelpfs.wire.filer.DeleteEntryRequest;
import dev.kelpfs.wire.filer.Entry;

/**
 * An absolute path split into directory and name for use in requests. The root has an empty name, as filers store it.
 *
 * @param directory the parent path; "/" for entries in the root
 * @param name the last path component; empty for the root
 */
public record EntryName(String directory, String name) {
    /**
     * Splits a path.
     *
     * @throws IllegalArgumentException if the path does not start with a slash
     */
    public static EntryName of(String path) {
        if (!path.startsWith("/"))
            throw new IllegalArgumentException("filer path must start with /, got \"" + path + "\"");
        int end = path.length();
        while (end > 1 && path.charAt(end - 1) == '/') end--;
        int slash = path.lastIndexOf('/', end - 1);
        return new EntryName(slash == 0 ? "/" : path.substring(0, slash), path.substring(slash + 1, end));
    }

    /** Returns a request to create or replace the entry at this path. */
    public CreateEntryRequest.Builder creation(Entry entry) {
        return CreateEntryRequest.newBuilder()
                .setDirectory(directory)
                .setEntry(entry.toBuilder().setName(name));
    }

    /** Returns a request to delete the entry at this path, with its data. */
    public DeleteEntryRequest.Builder deletion() {
        return DeleteEntryRequest.newBuilder()
                .setDirectory(directory)
                .setName(name)
                .setIsDeleteData(true);
    }

    /** Returns the absolute path. */
    public String path() {
        return directory.endsWith("/") ? directory + name : directory + "/" + name;
    }
}
