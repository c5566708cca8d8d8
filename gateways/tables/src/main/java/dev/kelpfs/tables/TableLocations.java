package dev.kelpfs.tables;

import dev.kelpfs.tables.TableException.Reason;
import java.util.Arrays;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Converts between the {@code s3://} URLs in table metadata and the keys of a bucket. Stateless. */
public final class TableLocations {
    private static final int MAX_LOCATION_LENGTH = 512;
    private static final int MAX_NAME_LENGTH = 100;
    private static final Pattern SCHEME = Pattern.compile("^s3[an]?://");

    /** Excludes the bucket's top level, where namespaces are, and everything that is special in a policy or a URL. */
    private static final Pattern LOCATION =
            Pattern.compile("[^/.*?$%#\\p{Cntrl}][^/*?$%#\\p{Cntrl}]*/[^*?$%#\\p{Cntrl}]+");

    private static final Pattern GENERATED = Pattern.compile("[^/]+/[^/]+-[0-9a-f]{32}");

    private TableLocations() {}

    /** Returns the key that a URL names, without a trailing slash, or empty if it is not in the bucket. */
    public static Optional<String> keyOf(String bucket, String url) {
        Matcher scheme = SCHEME.matcher(url);
        if (!scheme.find() || !url.startsWith(bucket + "/", scheme.end())) return Optional.empty();
        // S3 gateways treat repeated slashes as one.
        List<String> names = Arrays.stream(
                        url.substring(scheme.end() + bucket.length()).split("/"))
                .filter(name -> !name.isEmpty())
                .toList();
        boolean isValid = !names.isEmpty() && !names.contains(".") && !names.contains("..");
        return isValid ? Optional.of(String.join("/", names)) : Optional.empty();
    }

    /** Returns the key of a directory that may hold a table's files, or empty if the URL does not name one. */
    public static Optional<String> directoryOf(String bucket, String url) {
        return keyOf(bucket, url)
                .filter(key -> key.length() <= MAX_LOCATION_LENGTH
                        && LOCATION.matcher(key).matches());
    }

    /** Like {@link #directoryOf}, but rejects an invalid location. */
    public static String requireDirectory(String bucket, String url) {
        return directoryOf(bucket, url)
                .orElseThrow(() -> Reason.INVALID.failure("Invalid location " + url + ": expected s3://" + bucket
                        + "/DIRECTORY/DIRECTORY or below, in at most " + MAX_LOCATION_LENGTH
                        + " characters and without * ? $ % #"));
    }

    /** Returns whether the name of a metadata file says that it is compressed with gzip. */
    public static boolean isCompressed(String name) {
        return name.endsWith(".gz.metadata.json") || name.endsWith(".metadata.json.gz");
    }

    public static String url(String bucket, String key) {
        return "s3://" + bucket + "/" + key;
    }

    /** Returns whether a key is one of the directories or below one of them. */
    public static boolean isWithin(String key, Collection<String> directories) {
        for (String directory : directories) {
            if (key.startsWith(directory)
                    && (key.length() == directory.length() || key.charAt(directory.length()) == '/')) return true;
        }
        return false;
    }

    /** Returns whether a key is in a namespace's directory, or in the one that has its generated locations. */
    public static boolean isInNamespace(String key, NamespaceName namespace) {
        return isWithin(key, List.of(namespace.toString(), plain(namespace.toString())));
    }

    /** Returns the URL of the directory that has the generated locations of a namespace. */
    public static String urlOf(NamespaceName namespace) {
        return url(namespace.bucket(), plain(namespace.toString()));
    }

    /** Returns whether a directory has the form that the catalog generates, so that nothing but its table uses it. */
    public static boolean isGenerated(String key) {
        return GENERATED.matcher(key).matches();
    }

    /**
     * Returns the key of a new table's directory.
     *
     * @param token 32 random hex digits
     */
    static String generate(TableName table, String token) {
        return plain(table.namespace().toString()) + "/" + plain(table.name()) + "-" + token;
    }

    private static String plain(String name) {
        return name.substring(0, Math.min(name.length(), MAX_NAME_LENGTH)).replaceAll("[^A-Za-z0-9_.-]", "_");
    }
}
