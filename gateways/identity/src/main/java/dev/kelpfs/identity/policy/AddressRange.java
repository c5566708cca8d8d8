package dev.kelpfs.identity.policy;

import java.net.InetAddress;
import java.net.UnknownHostException;

/**
 * Matches IP address ranges such as {@code 10.0.0.0/8}, {@code 2001:db8::/32} or a single address. Stateless; never
 * resolves host names.
 */
final class AddressRange {
    private static final int MAX_BITS = 128;

    private AddressRange() {}

    /** Returns whether the range contains the address; false if either is invalid. */
    static boolean contains(String range, String address) {
        int slash = range.indexOf('/');
        byte[] network = bytes(slash < 0 ? range : range.substring(0, slash));
        byte[] given = bytes(address);
        if (network.length == 0 || network.length != given.length) return false;
        int bits = slash < 0 ? network.length * 8 : bits(range.substring(slash + 1));
        if (bits < 0 || bits > network.length * 8) return false;
        for (int i = 0; i < bits; i++) {
            int mask = 0x80 >> (i % 8);
            if ((network[i / 8] & mask) != (given[i / 8] & mask)) return false;
        }
        return true;
    }

    static boolean isValid(String text) {
        int slash = text.indexOf('/');
        byte[] network = bytes(slash < 0 ? text : text.substring(0, slash));
        int bits = slash < 0 ? 0 : bits(text.substring(slash + 1));
        return network.length > 0 && bits >= 0 && bits <= network.length * 8;
    }

    /**
     * Returns whether a range is private, or narrow enough to identify a specific party: no wider than /8 for IPv4 and
     * /32 for IPv6, as in S3. Source:
     * https://docs.aws.amazon.com/AmazonS3/latest/userguide/access-control-block-public-access.html.
     */
    static boolean isNarrow(String range) {
        int slash = range.indexOf('/');
        boolean isVersion4 = range.indexOf(':') < 0;
        int bits = slash < 0 ? MAX_BITS : bits(range.substring(slash + 1));
        if (!isValid(range)) return false;
        return bits >= (isVersion4 ? 8 : 32)
                || (!isVersion4 && bits >= 7 && contains("fc00::/7", range.substring(0, slash)));
    }

    private static int bits(String text) {
        return text.matches("[0-9]{1,3}") ? Integer.parseInt(text) : -1;
    }

    /** Parses a numeric address; returns an empty array for anything else. */
    private static byte[] bytes(String text) {
        if (!text.matches("[0-9]{1,3}(\\.[0-9]{1,3}){3}|[0-9A-Fa-f:.]*:[0-9A-Fa-f:.]*")) return new byte[0];
        try {
            return InetAddress.getByName(text).getAddress();
        } catch (UnknownHostException e) {
            return new byte[0];
        }
    }
}
