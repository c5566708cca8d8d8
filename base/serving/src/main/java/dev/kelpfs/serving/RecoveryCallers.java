package dev.kelpfs.serving;

import dev.kelpfs.core.config.CommaList;
import dev.kelpfs.core.config.Configuration;
import dev.kelpfs.core.config.ConfigurationException;
import dev.kelpfs.core.config.KnownKey;
import dev.kelpfs.http.WhiteList;
import java.net.InetAddress;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * The gRPC callers that may restore deleted data, and those that may destroy it. Each item is the common name of a
 * client certificate, an IP address or a network. An empty list admits every caller that may use gRPC.
 *
 * <p>Source: docs/undelete.md, Permissions.
 */
public record RecoveryCallers(List<String> restore, List<String> purge) {

    static final List<KnownKey> KEYS = KnownKey.read("guard", "restore", "purge");

    private static final Pattern ADDRESS = Pattern.compile("([0-9.]+|[0-9a-fA-F.]*:[0-9a-fA-F.:]*)(/[0-9]+)?");

    /** No restriction. */
    public static final RecoveryCallers ALL = new RecoveryCallers(List.of(), List.of());

    /**
     * Creates the lists.
     *
     * @throws IllegalArgumentException if an address is invalid
     */
    public RecoveryCallers {
        restore = List.copyOf(restore);
        purge = List.copyOf(purge);
        addresses(restore);
        addresses(purge);
    }

    static RecoveryCallers of(Configuration configuration) throws ConfigurationException {
        return new RecoveryCallers(list(configuration, "guard.restore"), list(configuration, "guard.purge"));
    }

    private static List<String> list(Configuration configuration, String key) throws ConfigurationException {
        return configuration.stringList(key).stream()
                .flatMap(item -> CommaList.split(item).stream())
                .toList();
    }

    /**
     * Returns whether a caller has a permission.
     *
     * @param permission {@code restore} or {@code purge}
     */
    boolean allows(String permission, Optional<String> commonName, @Nullable InetAddress address) {
        List<String> callers = permission.equals("purge") ? purge : restore;
        WhiteList addresses = addresses(callers);
        return callers.isEmpty()
                || commonName.filter(callers::contains).isPresent()
                || (address != null && !addresses.allowsAll() && addresses.allows(address));
    }

    private static WhiteList addresses(List<String> callers) {
        return WhiteList.of(callers.stream().filter(ADDRESS.asMatchPredicate()).toList());
    }
}
