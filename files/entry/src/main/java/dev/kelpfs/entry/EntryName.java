package dev.kelpfs.entry;

/**
 * An absolute path, split for requests. The root is the entry without a name in the directory without a name, as filers keep it.
 *
 * @param directory path of the parent, "/" for entries of the root
 * @param name last part of the path; empty for the root
 */
public record EntryName(String directory, String name) {
    /** @throws IllegalArgumentException unless the path begins with a slash */
    public static EntryName of(String path) {
        if (!path.startsWith("/")) throw new IllegalArgumentException("filer path must start with /, got \"" + path + "\"");
        int end = path.length();
        while (end > 1 && path.charAt(end - 1) == '/') end--;
        int slash = path.lastIndexOf('/', end - 1);
        return new EntryName(slash == 0 ? "/" : path.substring(0, slash), path.substring(slash + 1, end));
    }
}
