package dev.kelpfs.sync.follow;

import dev.kelpfs.entry.EntryPath;
import dev.kelpfs.entry.SecretDirectories;
import dev.kelpfs.filerclient.FilerClient;
import dev.kelpfs.sync.follow.Change.Located;
import java.io.IOException;
import java.util.List;
import java.util.Optional;

/**
 * The part of a filer's namespace that is followed: everything below a directory, minus the contents of excluded
 * subdirectories. Incomplete S3 uploads and the S3 gateways' key settings are never in scope. Immutable.
 *
 * @param directory absolute path; "/" for everything
 * @param excluded absolute paths of directories whose contents are skipped
 * @param buckets the filer's buckets directory
 */
public record Scope(String directory, List<String> excluded, String buckets) {
    /** Filer directories that hold credentials. Their contents must never be exported as files or messages. */
    public static final List<String> SECRETS =
            SecretDirectories.ALL.stream().map(EntryPath::toString).toList();

    private static final String UPLOADS = ".uploads";
    /** Directory of the filers' internal logs. */
    private static final String SYSTEM = "/topics/.system";

    public Scope {
        directory = withoutSlash(directory);
        excluded = excluded.stream().map(Scope::withoutSlash).toList();
        buckets = withoutSlash(buckets);
    }

    /** Returns a scope on a filer, which is asked for its buckets directory. */
    public static Scope of(FilerClient filer, String directory, List<String> excluded) throws IOException {
        return new Scope(directory, excluded, buckets(filer));
    }

    /** Returns a filer's buckets directory. */
    public static String buckets(FilerClient filer) throws IOException {
        String configured = filer.configuration().getDirBuckets();
        return configured.isEmpty() ? "/buckets" : configured;
    }

    private static String withoutSlash(String path) {
        if (!path.startsWith("/"))
            throw new IllegalArgumentException("filer path must start with /, got \"" + path + "\"");
        return path.length() > 1 && path.endsWith("/") ? withoutSlash(path.substring(0, path.length() - 1)) : path;
    }

    /**
     * Restricts a change to this scope: a move into the scope becomes a create, and a move out of it becomes a delete.
     */
    Optional<Change> restrict(Change change) {
        Optional<Located> before = change.before().filter(entry -> contains(entry.path()));
        Optional<Located> after = change.after().filter(entry -> contains(entry.path()));
        if (before.isEmpty() && after.isEmpty()) return Optional.empty();
        Optional<String> movedTo =
                after.isPresent() ? Optional.empty() : change.after().map(Located::path);
        return Optional.of(new Change(
                change.timeNanos(),
                before,
                after,
                change.signatures(),
                change.isFromOtherCluster(),
                change.deletesData(),
                movedTo));
    }

    boolean contains(String path) {
        if (path.equals(SYSTEM) || isBelow(path, SYSTEM) || path.equals(SecretDirectories.KEY_SETTINGS)) return false;
        return isBelow(path, directory) && excluded.stream().noneMatch(each -> isBelow(path, each)) && !isUpload(path);
    }

    private boolean isUpload(String path) {
        if (!isBelow(path, buckets)) return false;
        String[] parts = path.substring(prefix(buckets).length()).split("/", 3);
        return parts.length > 1 && parts[1].equals(UPLOADS);
    }

    /** Returns the directory of the bucket that contains this path, or empty for a bucket itself. */
    public Optional<String> bucketOf(String path) {
        int slash = isBelow(path, buckets) ? path.indexOf('/', prefix(buckets).length()) : -1;
        return slash < 0 ? Optional.empty() : Optional.of(path.substring(0, slash));
    }

    private static boolean isBelow(String path, String directory) {
        return path.length() > prefix(directory).length() && path.startsWith(prefix(directory));
    }

    private static String prefix(String directory) {
        return directory.equals("/") ? "/" : directory + "/";
    }

    /** Returns the common prefix of all paths in the scope. */
    public String prefix() {
        return prefix(directory);
    }

    /** Rebases a path in this scope onto another directory. */
    public String pathBelow(String otherDirectory, String path) {
        return prefix(withoutSlash(otherDirectory)) + path.substring(prefix().length());
    }
}
