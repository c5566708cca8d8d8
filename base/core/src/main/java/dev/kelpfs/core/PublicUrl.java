package dev.kelpfs.core;

/**
 * The address under which clients reach a server, as its operator gives it ({@code -publicUrl}): {@code host:port}, or a whole URL such
 * as {@code https://cdn.example.org/v2}. Pure.
 */
public final class PublicUrl {
    private static final String SCHEME_END = "://";

    private PublicUrl() {}

    /**
     * The public URL of a path on the server.
     *
     * @param scheme of addresses without one, with its {@code ://}
     * @param target path and query; begins with a slash
     */
    public static String of(String scheme, String address, String target) {
        String base = hasScheme(address) ? address : scheme + address;
        return withoutSlash(base) + target;
    }

    /** The same without a scheme unless the address has one, for clients that add their own. */
    public static String withoutScheme(String address, String target) {
        return withoutSlash(address) + target;
    }

    /**
     * Validates the address from the command line.
     *
     * @throws IllegalArgumentException if no URL can be made of it
     */
    public static void check(String address) {
        int start = hasScheme(address) ? address.indexOf(SCHEME_END) + SCHEME_END.length() : 0;
        boolean isWeb = start == 0 || address.startsWith("http://") || address.startsWith("https://");
        boolean isClean = address.chars().allMatch(c -> c > ' ' && c < 0x7f && c != '?' && c != '#' && c != '"' && c != '<' && c != '>');
        if (isWeb && isClean && start < address.length() && address.charAt(start) != '/') return;
        throw new IllegalArgumentException(
                "publicUrl must be host:port or a URL without a query, such as https://cdn.example.org/v2," + " got \"" + address + "\"");
    }

    private static boolean hasScheme(String address) {
        return address.contains(SCHEME_END);
    }

    private static String withoutSlash(String base) {
        return base.endsWith("/") ? base.substring(0, base.length() - 1) : base;
    }
}
