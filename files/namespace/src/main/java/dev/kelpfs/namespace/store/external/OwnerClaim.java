package dev.kelpfs.namespace.store.external;

import static java.nio.charset.StandardCharsets.US_ASCII;

import dev.kelpfs.core.ServerAddress;
import dev.kelpfs.filerstore.FilerStore;
import dev.kelpfs.filerstore.RowChange;
import java.io.IOException;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;

/**
 * One filer's claim to a database: a row of {@code kelp.filer} that only this filer writes. Later claims sort after
 * earlier ones.
 *
 * @param name {@code term-<term>-<random id>}, both numbers as 16 hexadecimal digits. Earlier releases wrote a single
 *     row named {@code owner}, which counts as term 0
 * @param value {@code held} or {@code released}, the end of the reserved fencing tokens and, optionally, the filer's address, separated
 *     by spaces
 */
record OwnerClaim(String name, String value) {
    private static final String DIRECTORY = "kelp.filer";
    private static final String PREFIX = "term-";
    private static final String RELEASED = "released";
    private static final int DIGITS = 16;
    private static final int MAX_CLAIMS = 1000;

    /** Reads all claims, the latest last. */
    static List<OwnerClaim> readAll(FilerStore database) throws IOException {
        List<OwnerClaim> claims = database.list(DIRECTORY, "", true, MAX_CLAIMS).stream()
                .filter(row -> row.name().equals("owner") || row.name().matches(PREFIX + "[0-9a-f]{16}-.*"))
                .map(row -> new OwnerClaim(row.name(), new String(row.value(), US_ASCII)))
                .toList();
        if (claims.size() < MAX_CLAIMS) return claims;
        throw new IOException(database + " has more than " + (MAX_CLAIMS - 1) + " ownership rows in " + DIRECTORY);
    }

    /** Returns the name of a claim that supersedes the given ones. */
    static String nameAfter(List<OwnerClaim> claims, long id) {
        long term = claims.isEmpty() ? 1 : claims.getLast().term() + 1;
        return PREFIX + HexFormat.of().toHexDigits(term) + "-" + HexFormat.of().toHexDigits(id);
    }

    static OwnerClaim held(String name, long tokenLimit, Optional<ServerAddress> address) {
        return new OwnerClaim(
                name, "held " + tokenLimit + address.map(known -> " " + known).orElse(""));
    }

    static OwnerClaim released(String name, long tokenLimit) {
        return new OwnerClaim(name, RELEASED + " " + tokenLimit);
    }

    private long term() {
        return name.startsWith(PREFIX)
                ? HexFormat.fromHexDigitsToLong(name, PREFIX.length(), PREFIX.length() + DIGITS)
                : 0;
    }

    boolean isReleased() {
        return value.startsWith(RELEASED);
    }

    /** Returns a number above every fencing token that the filer has used, or can use without another renewal. */
    long tokenLimit() {
        String[] parts = value.split(" ", -1);
        return parts.length > 1 && parts[1].matches("[0-9]{1,18}") ? Long.parseLong(parts[1]) : 0;
    }

    /** Returns the filer's address, or empty if it does not advertise one. */
    Optional<ServerAddress> address() {
        String[] parts = value.split(" ", -1);
        return parts.length < 3 ? Optional.empty() : ServerAddress.tryParse(parts[2]);
    }

    RowChange put() {
        return new RowChange.Put(DIRECTORY, name, value.getBytes(US_ASCII), 0);
    }

    RowChange delete() {
        return new RowChange.Delete(DIRECTORY, name);
    }
}
