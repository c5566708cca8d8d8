package dev.kelpfs.entry;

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

    /** Returns the absolute path. */
    public String path() {
        return directory.endsWith("/") ? directory + name : directory + "/" + name;
    }
}
