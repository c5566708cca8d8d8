package dev.kelpfs.s3.signature;

import dev.kelpfs.http.Request;
import dev.kelpfs.s3.protocol.BucketHosts;
import dev.kelpfs.s3.protocol.UriEncoding;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.function.BiPredicate;
import java.util.function.Predicate;

/**
 * The candidate hosts and paths that a client may have signed. Proxies can rewrite both and pass the originals in
 * forwarding headers. Every accepted candidate must resolve to the request's own bucket and key; otherwise a forged
 * header could redirect a signed URL to another object. Immutable.
 *
 * <p>Source: docs/protocol/s3.md, Behind a proxy.
 *
 * @param signedHost an additional host that clients may have signed; empty for none
 * @param buckets extracts the bucket from a host name
 * @param isBucket tests whether a bucket with a given name exists
 */
public record SignedTargets(String signedHost, BucketHosts buckets, Predicate<String> isBucket) {
    /**
     * Returns whether any candidate host and path was signed.
     *
     * @param isSigned tests a host and a path
     */
    boolean match(Request request, BiPredicate<String, String> isSigned) {
        String host = request.header("host").orElse("");
        BiPredicate<String, String> matches =
                (name, path) -> buckets.bucket(name).equals(buckets.bucket(request)) && isSigned.test(name, path);
        // Fast path: the host and path were not rewritten.
        String encoded = UriEncoding.encode(request.path(), true);
        if (matches.test(host, encoded)) return true;
        // Clients differ in how they encode the path before signing. Accept both forms, since they decode to the same
        // key.
        Set<String> paths = new LinkedHashSet<>(List.of(encoded, request.rawPath()));
        String prefix = BucketHosts.forwardedPrefix(request);
        boolean usesPrefix = signedHost.isEmpty()
                && !prefix.isEmpty()
                && !isBucket.test(prefix.replaceFirst("^/", "").split("/", 2)[0]);
        if (usesPrefix) List.copyOf(paths).forEach(path -> paths.add(prefix + path));
        Set<String> hosts = signedHost.isEmpty()
                ? hosts(host, first(request, "x-forwarded-host"), first(request, "x-forwarded-port"))
                : new LinkedHashSet<>(List.of(signedHost, host));
        return hosts.stream().anyMatch(name -> paths.stream().anyMatch(path -> matches.test(name, path)));
    }

    private static Set<String> hosts(String host, String forwarded, String port) {
        Set<String> hosts = new LinkedHashSet<>(List.of(host));
        List<String> names = new ArrayList<>(List.of(withoutPort(host)));
        if (!forwarded.isEmpty()) {
            hosts.add(forwarded);
            names.add(withoutPort(forwarded));
        }
        // Clients omit their scheme's default port, and some proxies report the host without its port.
        hosts.addAll(names);
        if (!port.isEmpty()) names.forEach(name -> hosts.add(name + ":" + port));
        return hosts;
    }

    private static String withoutPort(String host) {
        int colon = host.lastIndexOf(':');
        return colon < 0 || host.endsWith("]") ? host : host.substring(0, colon);
    }

    private static String first(Request request, String header) {
        return BucketHosts.forwarded(request, header).orElse("");
    }
}
