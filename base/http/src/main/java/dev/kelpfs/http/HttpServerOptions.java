package dev.kelpfs.http;

import dev.kelpfs.core.tls.Tls;
import java.net.InetSocketAddress;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;

/**
 * Options of an HTTP server.
 *
 * @param addresses where to listen, see {@link ListenAddresses}; with port 0 in the first, all listen on the port that it
 *     was given
 * @param additionalAddresses optional addresses: if one is taken, the server logs that and starts without it; port 0 as above
 * @param errors turns failures into answers
 * @param observer is notified of every exchange
 * @param tls empty for plain text
 * @param changesFrom whether pages of an origin, such as {@code https://files.example.org}, may send requests that change something
 */
public record HttpServerOptions(
        List<InetSocketAddress> addresses,
        List<InetSocketAddress> additionalAddresses,
        HttpLimits limits,
        HttpTimeouts timeouts,
        ErrorResponses errors,
        ExchangeObserver observer,
        Optional<Tls> tls,
        Predicate<String> changesFrom) {

    public HttpServerOptions {
        addresses = List.copyOf(addresses);
        additionalAddresses = List.copyOf(additionalAddresses);
        if (addresses.isEmpty()) throw new IllegalArgumentException("at least one listen address is required");
    }

    /** Default limits and timeouts, errors in plain text, no observer. */
    public static HttpServerOptions on(List<InetSocketAddress> addresses) {
        return new HttpServerOptions(addresses, List.of(), HttpLimits.defaults(), HttpTimeouts.defaults(),
                ErrorResponses.plainText(), ExchangeObserver.NONE, Optional.empty(), origin -> false);
    }

    public HttpServerOptions withAdditionalAddresses(List<InetSocketAddress> changed) {
        return new HttpServerOptions(addresses, changed, limits, timeouts, errors, observer, tls, changesFrom);
    }

    public HttpServerOptions withLimits(HttpLimits changed) {
        return new HttpServerOptions(addresses, additionalAddresses, changed, timeouts, errors, observer, tls, changesFrom);
    }

    public HttpServerOptions withTimeouts(HttpTimeouts changed) {
        return new HttpServerOptions(addresses, additionalAddresses, limits, changed, errors, observer, tls, changesFrom);
    }

    public HttpServerOptions withErrors(ErrorResponses changed) {
        return new HttpServerOptions(addresses, additionalAddresses, limits, timeouts, changed, observer, tls, changesFrom);
    }

    public HttpServerOptions withObserver(ExchangeObserver changed) {
        return new HttpServerOptions(addresses, additionalAddresses, limits, timeouts, errors, changed, tls, changesFrom);
    }

    public HttpServerOptions withTls(Optional<Tls> changed) {
        return new HttpServerOptions(addresses, additionalAddresses, limits, timeouts, errors, observer, changed, changesFrom);
    }

    public HttpServerOptions withChangesFrom(Predicate<String> changed) {
        return new HttpServerOptions(addresses, additionalAddresses, limits, timeouts, errors, observer, tls, changed);
    }
}
