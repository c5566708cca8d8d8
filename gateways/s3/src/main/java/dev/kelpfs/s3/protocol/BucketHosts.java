package dev.kelpfs.s3.protocol;

import dev.kelpfs.core.config.CommaList;
import dev.kelpfs.http.Request;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Pattern;

/**
 * Determines the host that a client addressed, even behind proxies, and the bucket in a virtual-hosted-style name.
 * Forwarding headers from untrusted senders have already been stripped. Immutable.
 *
 * <p>Source: docs/protocol/s3.md, Virtual-hosted-style URLs.
 *
 * @param domains the base domains; with {@code s3.example.com}, the host {@code pictures.s3.example.com} addresses the
 *     bucket {@code pictures}
 */
public record BucketHosts(List<String> domains) {
    public static final BucketHosts NONE = new BucketHosts(List.of());

    private static final char REPLACEMENT_CHAR = '\ufffd';
    private static final Pattern ENCODED_REPLACEMENT_CHAR = Pattern.compile("%EF%BF%BD", Pattern.CASE_INSENSITIVE);

    public BucketHosts {
        domains =
                domains.stream().map(domain -> domain.toLowerCase(Locale.ROOT)).toList();
    }

    /**
     * Parses a list of domains.
     *
     * @param list comma-separated domains; may be empty
     */
    public static BucketHosts of(String list) {
        return new BucketHosts(CommaList.split(list));
    }

    /**
     * Returns a request's target.
     *
     * @throws S3Exception if the key is invalid
     */
    public ObjectAddress target(Request request) {
        requireUtf8(request);
        if (domains.isEmpty()) return ObjectAddress.of(request.path());
        Optional<String> bucket = bucket(request);
        if (bucket.isEmpty()) return ObjectAddress.of(request.path());
        return ObjectAddress.of("/" + bucket.get() + (request.path().startsWith("/") ? "" : "/") + request.path());
    }

    /**
     * Rejects paths that are not valid UTF-8. All invalid bytes decode to the same character, so distinct keys would
     * collide.
     */
    private static void requireUtf8(Request request) {
        if (request.path().indexOf(REPLACEMENT_CHAR) < 0) return;
        long sent =
                ENCODED_REPLACEMENT_CHAR.matcher(request.rawPath()).results().count();
        if (request.path().chars().filter(each -> each == REPLACEMENT_CHAR).count() != sent)
            throw S3Error.INVALID_URI.failure();
    }

    /** Returns the bucket in a host name, or empty for a base domain itself and for unrelated hosts. */
    public Optional<String> bucket(String host) {
        if (domains.isEmpty()) return Optional.empty();
        String name = withoutPort(host).toLowerCase(Locale.ROOT);
        if (domains.contains(name)) return Optional.empty();
        return domains.stream()
                .filter(domain -> name.endsWith("." + domain))
                .findFirst()
                .map(domain -> name.substring(0, name.length() - domain.length() - 1));
    }

    /** Returns the first value of a forwarding header. */
    public static Optional<String> forwarded(Request request, String header) {
        return request.header(header).map(text -> text.split(",", 2)[0].strip()).filter(text -> !text.isEmpty());
    }

    /** Returns the path prefix that a proxy stripped, without trailing slashes, or an empty string if there is none. */
    public static String forwardedPrefix(Request request) {
        String prefix = forwarded(request, "x-forwarded-prefix").orElse("");
        int end = prefix.length();
        while (end > 0 && prefix.charAt(end - 1) == '/') end--;
        return prefix.substring(0, end);
    }

    /**
     * Builds a URL on the endpoint that the client used.
     *
     * @param isSecure whether the request arrived over TLS
     * @param path the unencoded path; as in the request, the bucket is either in the path or in the host name
     */
    public static String url(Request request, boolean isSecure, String path) {
        String host = forwarded(request, "x-forwarded-host")
                .or(() -> request.header("host"))
                .orElse("");
        String prefix = forwardedPrefix(request);
        return (isSecure ? "https://" : "http://") + host + prefix + UriEncoding.encode(path, true);
    }

    /** Returns the client's address, even behind proxies. */
    public static String client(Request request) {
        return forwarded(request, "x-forwarded-for")
                .orElseGet(() -> request.remoteAddress().getAddress().getHostAddress());
    }

    /** Returns the bucket in a request's host name, or empty if there is none. */
    public Optional<String> bucket(Request request) {
        if (domains.isEmpty()) return Optional.empty();
        return forwarded(request, "x-forwarded-host")
                .or(() -> request.header("host"))
                .flatMap(this::bucket);
    }

    private static String withoutPort(String host) {
        int colon = host.lastIndexOf(':');
        return colon < 0 || host.indexOf(']', colon) >= 0 ? host : host.substring(0, colon);
    }
}
