package dev.kelpfs.core;

/**
 * The address at which clients reach a server, as configured by {@code -publicUrl}: either {@code host:port} or a full
 * URL such as {@code https://cdn.example.org/v2}. Stateless.
 */
public final class PublicUrl {
    private static final String SCHEME_END = "://";

    private PublicUrl() {}

    /**
     * Returns the public URL of a path on the server.
     *
     * @param scheme the scheme, including {@code ://}, to use if the address has none
     * @param target path and query, starting with a slash
     */
    public static String of(String scheme, String address, String target) {
        String base = hasScheme(address) ? address : scheme + address;
        return withoutSlash(base) + target;
    }

    /** Like {@link #of}, but does not add a scheme; for clients that add their own. */
    public static String withoutScheme(String address, String target) {
        return withoutSlash(address) + target;
    }

    /**
     * Validates an address given on the command line.
     *
     * @throws IllegalArgumentException if it cannot form a URL
     */
    public static void check(String address) {
        int start = hasScheme(address) ? address.indexOf(SCHEME_END) + SCHEME_END.length() : 0;
        boolean isWeb = start == 0 || address.startsWith("http://") || address.startsWith("https://");
        boolean isClean = address.chars()
                .allMatch(c -> c > ' ' && c < 0x7f && c != '?' && c != '#' && c != '"' && c != '<' && c != '>');
        if (isWeb && isClean && start < address.length() && address.charAt(start) != '/') return;
        throw new IllegalArgumentException(
                "publicUrl must be host:port or a URL without a query, such as https://cdn.example.org/v2, got \""
                        + address + "\"");
    }

    private static boolean hasScheme(String address) {
        return address.contains(SCHEME_END);
    }

    private static String withoutSlash(String base) {
        return base.endsWith("/") ? base.substring(0, base.length() - 1) : base;
    }
}
