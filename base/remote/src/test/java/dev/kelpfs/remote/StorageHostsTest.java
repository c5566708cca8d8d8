package dev.kelpfs.remote;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.net.InetAddress;
import java.net.UnknownHostException;
import java.net.spi.InetAddressResolver;
import java.net.spi.InetAddressResolver.LookupPolicy;
import java.net.spi.InetAddressResolverProvider;
import java.util.ServiceLoader;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class StorageHostsTest {
    private static final LookupPolicy ANY = LookupPolicy.of(LookupPolicy.IPV4 | LookupPolicy.IPV6);

    private String address = "93.184.216.34";

    /** A resolver that maps every name to the same address. */
    private final InetAddressResolver system = new InetAddressResolver() {
        @Override
        public Stream<InetAddress> lookupByName(String host, LookupPolicy policy) throws UnknownHostException {
            return Stream.of(InetAddress.getByName(address));
        }

        @Override
        public String lookupByAddress(byte[] bytes) {
            return "found";
        }
    };

    @Test
    void blocksDnsRebindingToDisallowedNetwork() throws UnknownHostException {
        InetAddressResolver resolver = StorageHosts.checked(system);
        StorageHosts.add("Storage.example");
        assertThat(resolver.lookupByName("storage.EXAMPLE", ANY))
                .containsExactly(InetAddress.getByName("93.184.216.34"));

        address = "198.18.0.1";
        assertThatThrownBy(() -> resolver.lookupByName("storage.example", ANY))
                .isInstanceOf(UnknownHostException.class)
                .hasMessageContainingAll("storage.example", "disallowed network");
        assertThat(resolver.lookupByName("master.example", ANY))
                .as("a cluster server")
                .hasSize(1);
        assertThat(resolver.lookupByAddress(new byte[4])).isEqualTo("found");
    }

    @Test
    void isRegisteredAsResolverProvider() {
        assertThat(ServiceLoader.load(InetAddressResolverProvider.class))
                .singleElement()
                .isInstanceOf(StorageHosts.class);
    }
}
