package dev.kelpfs.migrate;

import java.io.IOException;
import java.net.URLDecoder;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.time.format.DateTimeParseException;
import java.time.temporal.ChronoUnit;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.UnaryOperator;

/** Lists a bucket one object at a time, each with all its versions. Not thread-safe. */
final class Histories {
    /** The order of keys in listings. */
    static final Comparator<String> KEY_ORDER =
            Comparator.comparing(key -> key.getBytes(StandardCharsets.UTF_8), Arrays::compareUnsigned);

    private static final int MAX_PAGE = 1000;
    private static final int FIRST_PAGE_OF_KEY = 8;

    private final Endpoint endpoint;
    private final String bucket;
    private final String prefix;
    private final Deque<Row> rows = new ArrayDeque<>();
    private int pageSize;
    private long position;
    private boolean hasVersions = true;
    private boolean isTruncated = true;
    private String keyMarker = "";
    private String versionMarker = "";

    private record Row(Version version, boolean isLatest, long position) {}

    Histories(Endpoint endpoint, String bucket) {
        this(endpoint, bucket, "", MAX_PAGE);
    }

    private Histories(Endpoint endpoint, String bucket, String prefix, int pageSize) {
        this.endpoint = endpoint;
        this.bucket = bucket;
        this.prefix = prefix;
        this.pageSize = pageSize;
    }

    /** Returns the versions of one object, oldest first; empty if there are none. */
    static List<Version> of(Endpoint endpoint, String bucket, String key) throws IOException {
        // No other key with this prefix sorts before the key itself.
        Histories listing = new Histories(endpoint, bucket, key, FIRST_PAGE_OF_KEY);
        return listing.nextKey().equals(Optional.of(key)) ? listing.next() : List.of();
    }

    /** Returns the key whose versions {@link #next} returns, or empty at the end. */
    Optional<String> nextKey() throws IOException {
        while (rows.isEmpty() && isTruncated) fetch();
        return Optional.ofNullable(rows.peek()).map(row -> row.version.key());
    }

    /** Returns the versions of the next object, oldest first. */
    List<Version> next() throws IOException {
        Optional<String> key = nextKey();
        Deque<Row> objects = new ArrayDeque<>();
        Deque<Row> markers = new ArrayDeque<>();
        while (key.isPresent() && nextKey().equals(key)) {
            Row row = rows.remove();
            (row.version.isMarker() ? markers : objects).add(row);
        }
        // Some servers list a page's markers after its objects, so only the order within each kind is reliable.
        Comparator<Row> newestFirst = Comparator.comparing((Row row) -> !row.isLatest)
                .thenComparing(row -> row.version.modified(), Comparator.reverseOrder())
                .thenComparingLong(Row::position);
        List<Version> versions = new ArrayList<>();
        while (!objects.isEmpty() || !markers.isEmpty()) {
            boolean isObject = markers.isEmpty()
                    || (!objects.isEmpty() && newestFirst.compare(objects.element(), markers.element()) < 0);
            versions.add((isObject ? objects : markers).remove().version);
        }
        return versions.reversed();
    }

    private void fetch() throws IOException {
        Xml page = page();
        if (!page.name().equals(hasVersions ? "ListVersionsResult" : "ListBucketResult"))
            throw new IOException("expected a listing from " + endpoint + ", got " + page.name());
        boolean isEncoded = page.text("EncodingType").equals("url");
        UnaryOperator<String> decode = key -> isEncoded ? URLDecoder.decode(key, StandardCharsets.UTF_8) : key;
        List<Row> found = new ArrayList<>();
        for (Xml element : page.children()) {
            if (!Set.of("Version", "DeleteMarker", "Contents").contains(element.name())) continue;
            Version version = version(element, decode.apply(element.text("Key")));
            found.add(new Row(version, element.text("IsLatest").equals("true"), position++));
        }
        List<String> before = List.of(keyMarker, versionMarker);
        isTruncated = page.text("IsTruncated").equals("true");
        keyMarker = hasVersions || found.isEmpty()
                ? decode.apply(page.text("NextKeyMarker"))
                : found.getLast().version.key();
        versionMarker = page.text("NextVersionIdMarker");
        if (isTruncated && (keyMarker.isEmpty() || before.equals(List.of(keyMarker, versionMarker))))
            throw new IOException("the listing of " + bucket + " at " + endpoint + " does not advance");
        found.sort(Comparator.comparing(row -> row.version.key(), KEY_ORDER));
        rows.addAll(found);
        pageSize = MAX_PAGE;
    }

    private Xml page() throws IOException {
        Call call = Call.of("GET", bucket)
                .parameter("encoding-type", "url")
                .parameter("prefix", prefix)
                .parameter("max-keys", Integer.toString(pageSize));
        if (hasVersions) call = call.subresource("versions");
        if (!keyMarker.isEmpty()) call = call.parameter(hasVersions ? "key-marker" : "marker", keyMarker);
        if (!versionMarker.isEmpty()) call = call.parameter("version-id-marker", versionMarker);
        try {
            return Xml.parse(endpoint.bytes(call));
        } catch (RejectedException e) {
            if (!hasVersions || !keyMarker.isEmpty() || !e.is(endpoint, 501)) throw e;
            hasVersions = false;
            return page();
        }
    }

    private Version version(Xml element, String key) throws IOException {
        boolean isMarker = element.name().equals("DeleteMarker");
        try {
            return new Version(
                    bucket,
                    key,
                    element.text("VersionId").isEmpty() ? Version.NULL : element.text("VersionId"),
                    isMarker,
                    Instant.parse(element.text("LastModified")).truncatedTo(ChronoUnit.MILLIS),
                    isMarker ? "" : element.text("ETag").replace("\"", ""),
                    isMarker ? 0 : Long.parseLong(element.text("Size")));
        } catch (DateTimeParseException | NumberFormatException e) {
            throw new IOException(endpoint + " lists " + key + " without a valid time or size", e);
        }
    }
}
