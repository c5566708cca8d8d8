package dev.kelpfs.identity.policy;

import java.net.InetAddress;
import java.net.UnknownHostException;

/** Ranges of IP addresses: {@code 10.0.0.0/8}, {@code 2001:db8::/32}, or one address. Pure; names are never looked up. */
final class AddressRange {
    private static final int MOST_BITS = 128;

    private AddressRange() {}

    /** False if one of them is invalid. */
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

    static boolean isOne(String text) {
        int slash = text.indexOf('/');
        byte[] network = bytes(slash < 0 ? text : text.substring(0, slash));
        int bits = slash < 0 ? 0 : bits(text.substring(slash + 1));
        return network.length > 0 && bits >= 0 && bits <= network.length * 8;
    }

    /**
     * Whether a range is a part of a private network, or small enough to be that of somebody known: at most a /8 of IPv4 and a /32 of IPv6,
     * as S3 has it. Source: https://docs.aws.amazon.com/AmazonS3/latest/userguide/access-control-block-public-access.html.
     */
    static boolean isNarrow(String range) {
        int slash = range.indexOf('/');
        boolean isVersion4 = range.indexOf(':') < 0;
        int bits = slash < 0 ? MOST_BITS : bits(range.substring(slash + 1));
        if (!isOne(range)) return false;
        return bits >= (isVersion4 ? 8 : 32) || (!isVersion4 && bits >= 7 && contains("fc00::/7", range.substring(0, slash)));
    }

    private static int bits(String text) {
        return text.matches("[0-9]{1,3}") ? Integer.parseInt(text) : -1;
    }

    /** Empty if the text is not a numeric address. */
    private static byte[] bytes(String text) {
        if (!text.matches("[0-9]{1,3}(\\.[0-9]{1,3}){3}|[0-9A-Fa-f:.]*:[0-9A-Fa-f:.]*")) return new byte[0];
        try {
            return InetAddress.getByName(text).getAddress();
        } catch (UnknownHostException noAddress) {
            return new byte[0];
        }
    }
}
