package dev.kelpfs.remote;

import java.net.InetAddress;
import java.net.UnknownHostException;
import java.net.spi.InetAddressResolver;
import java.net.spi.InetAddressResolverProvider;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Prevents remote storage hosts from resolving to disallowed networks, process-wide. A domain's owner can change its
 * address after {@link EndpointPolicy#check} (DNS rebinding), so every DNS response is checked, including the one used
 * to connect. The JDK loads this class through {@link java.util.ServiceLoader} and uses it for every lookup.
 * Thread-safe.
 */
public final class StorageHosts extends InetAddressResolverProvider {
    /**
     * Maximum number of registered hosts. Evicting the least recently checked host is safe, because every request
     * registers its host again.
     */
    private static final int MAX_HOSTS = 10_000;

    private static final Set<String> HOSTS =
            Collections.newSetFromMap(Collections.synchronizedMap(new LinkedHashMap<>(16, 0.75f, true) {
                private static final long serialVersionUID = 1L;

                @Override
                protected boolean removeEldestEntry(Map.Entry<String, Boolean> eldest) {
                    return size() > MAX_HOSTS;
                }
            }));

    /** Registers a host, so that from now on it resolves only to allowed addresses or not at all. */
    static void add(String host) {
        HOSTS.add(host.toLowerCase(Locale.ROOT));
    }

    @Override
    public String name() {
        return "kelp";
    }

    @Override
    public InetAddressResolver get(Configuration configuration) {
        return checked(configuration.builtinResolver());
    }

    static InetAddressResolver checked(InetAddressResolver system) {
        return new InetAddressResolver() {
            @Override
            public Stream<InetAddress> lookupByName(String host, LookupPolicy policy) throws UnknownHostException {
                if (!HOSTS.contains(host.toLowerCase(Locale.ROOT))) return system.lookupByName(host, policy);
                List<InetAddress> found = system.lookupByName(host, policy).toList();
                if (found.stream().allMatch(EndpointPolicy::isAllowed)) return found.stream();
                throw new UnknownHostException(
                        "remote storage host " + host + " now resolves to an address in a disallowed network");
            }

            @Override
            public String lookupByAddress(byte[] address) throws UnknownHostException {
                return system.lookupByAddress(address);
            }
        };
    }
}
