package dev.kelpfs.remote;

import java.io.IOException;
import java.math.BigInteger;
import java.net.InetAddress;
import java.net.URI;
import java.net.UnknownHostException;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/**
 * Determines which remote storage addresses a server may connect to. Prevents server-side request forgery: a user who
 * can define a storage must not be able to make the server connect to its internal network.
 */
public enum EndpointPolicy {
    /**
     * Policy for operator-configured storage. Allows public addresses, plus loopback and private networks, where
     * services such as MinIO may run.
     */
    CONFIGURED,
    /** Allows any address. Used by command-line tools, which run with their user's permissions. */
    ANY;

    private static final String REMEDY =
            "to allow it, start weed server with -volume.allowUntrustedRemoteEndpoints, or weed filer with"
                    + " -allowUntrustedRemoteEndpoints";

    private static final List<Network> PRIVATE = Stream.of(
                    "10.0.0.0/8",
                    "100.64.0.0/10",
                    "127.0.0.0/8",
                    "172.16.0.0/12",
                    "192.168.0.0/16",
                    "::1/128",
                    "fc00::/7")
            .map(Network::of)
            .toList();

    /**
     * Networks that are not part of the public Internet. Source:
     * https://www.iana.org/assignments/iana-ipv4-special-registry and
     * https://www.iana.org/assignments/iana-ipv6-special-registry, and the multicast networks.
     */
    private static final List<Network> SPECIAL = Stream.of(
                    "0.0.0.0/8",
                    "10.0.0.0/8",
                    "100.64.0.0/10",
                    "127.0.0.0/8",
                    "169.254.0.0/16",
                    "172.16.0.0/12",
                    "192.0.0.0/24",
                    "192.0.2.0/24",
                    "192.31.196.0/24",
                    "192.52.193.0/24",
                    "192.88.99.0/24",
                    "192.168.0.0/16",
                    "192.175.48.0/24",
                    "198.18.0.0/15",
                    "198.51.100.0/24",
                    "203.0.113.0/24",
                    "224.0.0.0/4",
                    "240.0.0.0/4",
                    "::/96",
                    "::ffff:0:0:0/96",
                    "64:ff9b:1::/48",
                    "100::/64",
                    "100:0:0:1::/64",
                    "2001::/23",
                    "2001:db8::/32",
                    "2620:4f:8000::/48",
                    "3fff::/20",
                    "5f00::/16",
                    "fc00::/7",
                    "fe80::/10",
                    "fec0::/10",
                    "ff00::/8")
            .map(Network::of)
            .toList();
    /** Networks whose addresses embed an IPv4 address, mapped to the byte offset at which it starts. */
    private static final Map<Network, Integer> TRANSLATED =
            Map.of(Network.of("64:ff9b::/96"), 12, Network.of("2002::/16"), 2);

    private static final int IPV4_BYTES = 4;

    /**
     * An IP network.
     *
     * @param bits the prefix length
     */
    private record Network(BigInteger start, int bytes, int bits) {
        static Network of(String text) {
            int slash = text.indexOf('/');
            try {
                byte[] start = InetAddress.getByName(text.substring(0, slash)).getAddress();
                return new Network(new BigInteger(1, start), start.length, Integer.parseInt(text.substring(slash + 1)));
            } catch (UnknownHostException e) {
                throw new IllegalStateException(e);
            }
        }

        boolean contains(byte[] address) {
            int rest = bytes * Byte.SIZE - bits;
            return address.length == bytes
                    && new BigInteger(1, address).shiftRight(rest).equals(start.shiftRight(rest));
        }
    }

    /**
     * Checks the host's current addresses, and registers the host so that all later DNS lookups in this process are
     * checked too.
     *
     * @throws IOException if an address is not allowed; the message names the flag that allows it
     */
    public void check(URI endpoint) throws IOException {
        check(endpoint, REMEDY);
    }

    /**
     * Like {@link #check(URI)}, but for endpoints other than storage.
     *
     * @param remedy user-facing advice for a rejected address
     */
    public void check(URI endpoint, String remedy) throws IOException {
        String host = endpoint.getHost();
        boolean isHttp = "http".equals(endpoint.getScheme()) || "https".equals(endpoint.getScheme());
        if (host == null || !isHttp)
            throw new IOException("endpoint must look like https://host:port, got " + endpoint);
        if (this == ANY) return;
        requireAllowed(endpoint, host, remedy);
        // Guard future DNS lookups of this host, then check again in case an address was cached in between.
        StorageHosts.add(host);
        requireAllowed(endpoint, host, remedy);
    }

    private static void requireAllowed(URI endpoint, String host, String remedy) throws IOException {
        for (InetAddress address : resolve(host)) {
            if (isAllowed(address)) continue;
            throw new IOException("endpoint " + endpoint + " is in a disallowed network; " + remedy);
        }
    }

    private static InetAddress[] resolve(String host) throws IOException {
        try {
            return InetAddress.getAllByName(host.startsWith("[") ? host.substring(1, host.length() - 1) : host);
        } catch (UnknownHostException e) {
            throw new IOException("unknown host " + host, e);
        }
    }

    /** Returns whether a storage may use this address. */
    static boolean isAllowed(InetAddress address) {
        byte[] bytes = address.getAddress();
        return PRIVATE.stream().anyMatch(network -> network.contains(bytes)) || !isSpecial(bytes);
    }

    private static boolean isSpecial(byte[] address) {
        if (SPECIAL.stream().anyMatch(network -> network.contains(address))) return true;
        return TRANSLATED.entrySet().stream()
                .anyMatch(each -> each.getKey().contains(address)
                        && isSpecial(Arrays.copyOfRange(address, each.getValue(), each.getValue() + IPV4_BYTES)));
    }
}
