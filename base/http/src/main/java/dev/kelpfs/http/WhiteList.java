package dev.kelpfs.http;

import java.net.InetAddress;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The addresses and networks that may send write and admin requests. An empty list allows all clients. Thread-safe.
 *
 * <p>Source: docs/protocol/configuration.md, Whitelist. Only the socket address is checked; forwarding headers are
 * ignored.
 */
public final class WhiteList {
    private record Network(byte[] address, int prefixBits) {
        boolean contains(byte[] candidate) {
            if (candidate.length != address.length) return false;
            for (int bit = 0; bit < prefixBits; bit += 8) {
                int significant = Math.min(8, prefixBits - bit);
                int mask = 0xff << (8 - significant) & 0xff;
                if (((candidate[bit / 8] ^ address[bit / 8]) & mask) != 0) return false;
            }
            return true;
        }
    }

    private volatile List<Network> networks;

    private WhiteList(List<Network> networks) {
        this.networks = List.copyOf(networks);
    }

    /**
     * Parses addresses such as {@code 10.0.0.7} or {@code ::1} and networks such as {@code 10.0.0.0/8}.
     *
     * @throws IllegalArgumentException if an entry is neither; host names are rejected because their resolution can
     *     change
     */
    public static WhiteList of(List<String> entries) {
        List<Network> networks = new ArrayList<>();
        for (String entry : entries) {
            if (!entry.isBlank()) networks.add(network(entry.strip()));
        }
        return new WhiteList(networks);
    }

    /** Replaces the entries with those of another list, affecting all users of this instance. */
    public void replaceWith(WhiteList other) {
        networks = other.networks;
    }

    public boolean allowsAll() {
        return networks.isEmpty();
    }

    public boolean allows(InetAddress peer) {
        List<Network> allowed = networks;
        if (allowed.isEmpty()) return true;
        byte[] candidate = peer.getAddress();
        for (Network network : allowed) {
            if (network.contains(candidate)) return true;
        }
        return false;
    }

    private static Network network(String entry) {
        int slash = entry.indexOf('/');
        InetAddress address;
        try {
            address = InetAddress.ofLiteral(slash < 0 ? entry : entry.substring(0, slash));
        } catch (IllegalArgumentException e) {
            throw invalidEntry(entry, e);
        }
        int bits = address.getAddress().length * 8;
        if (slash < 0) return new Network(address.getAddress(), bits);
        int prefix;
        try {
            prefix = Integer.parseInt(entry.substring(slash + 1));
        } catch (NumberFormatException e) {
            throw invalidEntry(entry, e);
        }
        if (prefix < 0 || prefix > bits) throw invalidEntry(entry, null);
        return new Network(address.getAddress(), prefix);
    }

    private static IllegalArgumentException invalidEntry(String entry, @Nullable Throwable cause) {
        return new IllegalArgumentException(
                "white list entries must be addresses (10.0.0.7) or networks (10.0.0.0/8), got \"" + entry + "\"",
                cause);
    }
}
