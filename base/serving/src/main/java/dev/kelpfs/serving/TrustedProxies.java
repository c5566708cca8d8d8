package dev.kelpfs.serving;

import dev.kelpfs.http.Request;
import dev.kelpfs.http.WhiteList;
import io.netty.handler.codec.http.HttpHeaders;
import io.netty.util.AsciiString;
import java.net.InetAddress;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicBoolean;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Trusts forwarding headers only from proxies on this host or those configured by the operator, since any other client
 * could forge them. Thread-safe.
 *
 * <p>Source: docs/protocol/s3.md, Behind a proxy.
 */
public final class TrustedProxies {
    private static final Logger LOG = LoggerFactory.getLogger(TrustedProxies.class);
    private static final AsciiString FORWARDED_FOR = AsciiString.cached("x-forwarded-for");
    private static final AsciiString REAL_IP = AsciiString.cached("x-real-ip");
    private static final List<AsciiString> HEADERS = List.of(
            FORWARDED_FOR,
            REAL_IP,
            AsciiString.cached("x-forwarded-host"),
            AsciiString.cached("x-forwarded-port"),
            AsciiString.cached("x-forwarded-prefix"),
            AsciiString.cached("x-forwarded-proto"),
            AsciiString.cached("forwarded"));

    private final Optional<WhiteList> networks;
    private final AtomicBoolean isReported = new AtomicBoolean();

    private TrustedProxies(Optional<WhiteList> networks) {
        this.networks = networks;
    }

    /**
     * Parses the trusted proxy list.
     *
     * @param list comma-separated addresses and networks; empty to trust only this host
     * @throws IllegalArgumentException if an entry is not a valid address or network
     */
    public static TrustedProxies of(String list) {
        return new TrustedProxies(
                list.isBlank() ? Optional.empty() : Optional.of(WhiteList.of(Arrays.asList(list.split(",")))));
    }

    private boolean isTrusted(InetAddress address) {
        return address.isLoopbackAddress()
                || (networks.isPresent() && networks.get().allows(address));
    }

    /**
     * Strips forwarding headers from a request whose peer is not a trusted proxy. For a trusted proxy, reduces
     * {@code X-Forwarded-For} to the rightmost untrusted address, which is the client; entries to its left could be
     * forged.
     */
    public void clean(Request request) {
        clean(request.remoteAddress().getAddress(), request.headers());
    }

    void clean(InetAddress peer, HttpHeaders headers) {
        if (!hasAny(headers)) return;
        if (isTrusted(peer)) {
            client(headers).ifPresent(address -> headers.set(FORWARDED_FOR, address.getHostAddress()));
            return;
        }
        HEADERS.forEach(headers::remove);
        if (isReported.compareAndSet(false, true)) {
            LOG.warn(
                    "ignoring forwarding headers such as X-Forwarded-For from {}, which is not a trusted proxy;"
                            + " this warning is logged only once",
                    peer.getHostAddress());
        }
    }

    private static boolean hasAny(HttpHeaders headers) {
        for (AsciiString name : HEADERS) {
            if (headers.contains(name)) return true;
        }
        return false;
    }

    private Optional<InetAddress> client(HttpHeaders headers) {
        List<String> path = headers.getAll(FORWARDED_FOR).stream()
                .flatMap(value -> Arrays.stream(value.split(",")))
                .toList();
        if (path.isEmpty()) path = headers.getAll(REAL_IP);
        Optional<InetAddress> found = Optional.empty();
        for (String each : path.reversed()) {
            Optional<InetAddress> address = address(each.strip());
            if (address.isEmpty()) return found;
            found = address;
            if (!isTrusted(address.get())) return found;
        }
        return found;
    }

    /** Parses an address, stripping the port that some proxies append. */
    private static Optional<InetAddress> address(String text) {
        String bare = text.startsWith("[")
                ? text.replaceFirst("^\\[([^]]*)].*", "$1")
                : text.indexOf(':') == text.lastIndexOf(':') ? text.replaceFirst(":.*", "") : text;
        try {
            return Optional.of(InetAddress.ofLiteral(bare));
        } catch (IllegalArgumentException e) {
            return Optional.empty();
        }
    }
}
