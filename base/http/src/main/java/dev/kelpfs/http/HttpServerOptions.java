package dev.kelpfs.http;

import dev.kelpfs.core.tls.Tls;
import java.net.InetSocketAddress;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;

/**
 * HTTP server options.
 *
 * @param addresses the addresses to listen on (see {@link ListenAddresses}); if the first address has port 0, they all
 *     share the ephemeral port assigned to it
 * @param additionalAddresses optional addresses; one that is already in use is logged and skipped. Port 0 is handled as
 *     for {@code addresses}
 * @param errors converts failures to responses
 * @param observer notified of every exchange
 * @param tls the TLS settings, or empty for plaintext
 * @param allowedOrigins tests whether an origin, such as {@code https://files.example.org}, may send mutating requests
 */
public record HttpServerOptions(
        List<InetSocketAddress> addresses,
        List<InetSocketAddress> additionalAddresses,
        HttpLimits limits,
        HttpTimeouts timeouts,
        ErrorResponses errors,
        ExchangeObserver observer,
        Optional<Tls> tls,
        Predicate<String> allowedOrigins) {

    public HttpServerOptions {
        addresses = List.copyOf(addresses);
        additionalAddresses = List.copyOf(additionalAddresses);
        if (addresses.isEmpty()) throw new IllegalArgumentException("at least one listen address is required");
    }

    /** Returns options with default limits and timeouts, plain-text errors and no observer. */
    public static HttpServerOptions on(List<InetSocketAddress> addresses) {
        return new HttpServerOptions(
                addresses,
                List.of(),
                HttpLimits.defaults(),
                HttpTimeouts.defaults(),
                ErrorResponses.plainText(),
                ExchangeObserver.NONE,
                Optional.empty(),
                origin -> false);
    }

    public HttpServerOptions withAdditionalAddresses(List<InetSocketAddress> changed) {
        return new HttpServerOptions(addresses, changed, limits, timeouts, errors, observer, tls, allowedOrigins);
    }

    public HttpServerOptions withLimits(HttpLimits changed) {
        return new HttpServerOptions(
                addresses, additionalAddresses, changed, timeouts, errors, observer, tls, allowedOrigins);
    }

    public HttpServerOptions withTimeouts(HttpTimeouts changed) {
        return new HttpServerOptions(
                addresses, additionalAddresses, limits, changed, errors, observer, tls, allowedOrigins);
    }

    public HttpServerOptions withErrors(ErrorResponses changed) {
        return new HttpServerOptions(
                addresses, additionalAddresses, limits, timeouts, changed, observer, tls, allowedOrigins);
    }

    public HttpServerOptions withObserver(ExchangeObserver changed) {
        return new HttpServerOptions(
                addresses, additionalAddresses, limits, timeouts, errors, changed, tls, allowedOrigins);
    }

    public HttpServerOptions withTls(Optional<Tls> changed) {
        return new HttpServerOptions(
                addresses, additionalAddresses, limits, timeouts, errors, observer, changed, allowedOrigins);
    }

    public HttpServerOptions withAllowedOrigins(Predicate<String> changed) {
        return new HttpServerOptions(addresses, additionalAddresses, limits, timeouts, errors, observer, tls, changed);
    }
}
