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
 * Keeps the hosts of remote storages out of networks where no storage is expected, in the whole process. The owner of a name can change its
 * address after {@link EndpointPolicy#check}. So each response of the name service is checked, also the one for a connection. Java finds
 * this class by {@link java.util.ServiceLoader} and asks it for every name. Safe for all threads.
 */
public final class StorageHosts extends InetAddressResolverProvider {
    /** The least recently checked are forgotten; a check comes before each request. */
    private static final int MOST_NAMES = 10_000;
    private static final Set<String> NAMES = Collections.newSetFromMap(Collections.synchronizedMap(new LinkedHashMap<>(16, 0.75f, true) {
        private static final long serialVersionUID = 1L;

        @Override
        protected boolean removeEldestEntry(Map.Entry<String, Boolean> eldest) {
            return size() > MOST_NAMES;
        }
    }));

    /** From now on, the name has addresses that are expected, or none. */
    static void add(String host) {
        NAMES.add(host.toLowerCase(Locale.ROOT));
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
                if (!NAMES.contains(host.toLowerCase(Locale.ROOT))) return system.lookupByName(host, policy);
                List<InetAddress> found = system.lookupByName(host, policy).toList();
                if (found.stream().allMatch(EndpointPolicy::isExpected)) return found.stream();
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
