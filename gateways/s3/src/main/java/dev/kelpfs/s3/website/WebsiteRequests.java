package dev.kelpfs.s3.website;

import com.github.benmanes.caffeine.cache.Cache;
import com.google.protobuf.ByteString;
import dev.kelpfs.core.Caches;
import dev.kelpfs.http.Request;
import dev.kelpfs.http.Response;
import dev.kelpfs.s3.object.ObjectTree;
import dev.kelpfs.s3.protocol.BucketHosts;
import dev.kelpfs.s3.protocol.ObjectAddress;
import dev.kelpfs.s3.protocol.S3Error;
import dev.kelpfs.s3.protocol.S3Exception;
import dev.kelpfs.s3.protocol.UriEncoding;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;

/**
 * Serves the requests for {@code BUCKET.DOMAIN}, where the domain is a website domain: index pages, error pages and
 * redirects. Thread-safe.
 *
 * <p>Source: docs/websites.md, Static websites.
 */
public final class WebsiteRequests {
    private static final String REDIRECT = "x-amz-website-redirect-location";
    private static final int MAX_CACHED_WEBSITES = 1000;
    private static final List<String> CONDITIONS =
            List.of("Range", "If-Match", "If-None-Match", "If-Modified-Since", "If-Unmodified-Since");

    private final BucketHosts hosts;
    private final ObjectTree objects;
    private final Predicate<Request> isSecure;
    private final Cache<ByteString, Website> parsed = Caches.bounded(MAX_CACHED_WEBSITES);

    /** Responds to the request as an anonymous GetObject or HeadObject for another key. */
    @FunctionalInterface
    public interface Reader {
        Response read(ObjectAddress address) throws Exception;
    }

    public WebsiteRequests(BucketHosts hosts, ObjectTree objects, Predicate<Request> isSecure) {
        this.hosts = hosts;
        this.objects = objects;
        this.isSecure = isSecure;
    }

    /** Returns the bucket whose website a request is for, or empty if it is an S3 request. */
    public Optional<String> bucket(Request request) {
        return hosts.bucket(request);
    }

    /** Responds to a request for which {@link #bucket} is present. Errors are HTML pages. */
    public Response respond(Request request, Reader reader) throws Exception {
        try {
            if (!request.isRead()) throw S3Error.METHOD_NOT_ALLOWED.failure();
            ObjectAddress address = hosts.target(request);
            Website website = parsed.get(
                    WebsiteHandlers.document(objects.requireBucket(address.bucket())),
                    document -> Website.parse(document.toByteArray()));
            Optional<Response> redirect = redirect(request, website, address.key(), 0);
            if (redirect.isPresent()) return redirect.get();
            try {
                return page(website, address, reader);
            } catch (S3Exception e) {
                return failure(request, website, address, reader, e);
            }
        } catch (S3Exception e) {
            if (e.status() >= 500) throw e;
            String title = e.status() + " " + e.error().code();
            Response page = Response.of(e.status())
                    .header("Content-Type", "text/html; charset=utf-8")
                    .body("<!doctype html>\n<title>" + title + "</title>\n<h1>" + title + "</h1>\n");
            e.headers().forEach(page::header);
            return page;
        }
    }

    private static Response page(Website website, ObjectAddress address, Reader reader) throws Exception {
        Response page = reader.read(isFolder(address) ? address.with(address.key() + website.index()) : address);
        Optional<CharSequence> target = page.header(REDIRECT);
        if (target.isEmpty()) return page;
        page.release();
        return Response.of(301).header("Location", target.get());
    }

    private static boolean isFolder(ObjectAddress address) {
        return !address.hasKey() || address.key().endsWith("/");
    }

    private Response failure(Request request, Website website, ObjectAddress address, Reader reader, S3Exception error)
            throws Exception {
        boolean isMissing = error.status() == 403 || error.status() == 404;
        if (isMissing) {
            // The conditions refer to the requested page, not to those that are read in its place.
            CONDITIONS.forEach(request.headers()::remove);
            if (!isFolder(address)) {
                Optional<Response> index = tryRead(reader, address.with(address.key() + "/" + website.index()));
                if (index.isPresent()) {
                    index.get().release();
                    String query = request.rawQuery().isEmpty() ? "" : "?" + request.rawQuery();
                    return Response.of(302)
                            .header("Location", "/" + UriEncoding.encode(address.key(), true) + "/" + query);
                }
            }
        }
        Optional<Response> redirect = redirect(request, website, address.key(), error.status());
        if (redirect.isPresent()) return redirect.get();
        if (!isMissing || website.error().isEmpty()) throw error;
        return tryRead(reader, address.with(website.error()))
                .orElseThrow(() -> error)
                .status(error.status());
    }

    private static Optional<Response> tryRead(Reader reader, ObjectAddress address) throws Exception {
        try {
            return Optional.of(reader.read(address));
        } catch (S3Exception e) {
            if (e.status() >= 500) throw e;
            return Optional.empty();
        }
    }

    private Optional<Response> redirect(Request request, Website website, String key, int errorStatus) {
        String host = BucketHosts.forwarded(request, "x-forwarded-host")
                .or(() -> request.header("host"))
                .orElse("");
        return website.rule(key, errorStatus)
                .map(rule -> Response.of(rule.status())
                        .header("Location", rule.location(key, isSecure.test(request), host)));
    }
}
