package dev.kelpfs.serving;

import static org.assertj.core.api.Assertions.assertThat;

import java.net.InetSocketAddress;
import java.util.List;
import org.junit.jupiter.api.Test;

class OpenPortsTest {
    private static final List<InetSocketAddress> ALL_INTERFACES = List.of(new InetSocketAddress(1));

    private static List<String> of(String kind, SecuritySettings security, boolean hasCertificates) {
        return OpenPorts.of(kind, ALL_INTERFACES, 80, 10_080, security, hasCertificates);
    }

    @Test
    void warnsOfEachOpenPortWithRemedy() {
        for (String kind : List.of("master", "volume server", "filer")) {
            assertThat(of(kind, SecuritySettings.OPEN, false))
                    .as(kind)
                    .hasSize(2)
                    .allMatch(line -> line.contains("security.toml"));
        }
        assertThat(of("filer", SecuritySettings.OPEN, false).getFirst())
                .startsWith("port 80 ")
                .contains("jwt.filer_signing", "buckets");
        assertThat(of("S3 gateway", SecuritySettings.OPEN, false))
                .singleElement()
                .asString()
                .startsWith("port 10080 ");
    }

    @Test
    void omitsSecuredPorts() {
        SecuritySettings listed = SecuritySettings.OPEN.withWhiteList("10.0.0.0/8");
        assertThat(of("master", listed, true)).isEmpty();
        assertThat(of("volume server", listed, false)).isEmpty();
        assertThat(of("volume server", SecuritySettings.OPEN.withVolumes(TokenSettings.of("key", "")), false))
                .isEmpty();
        assertThat(of("volume server", SecuritySettings.OPEN.withVolumes(TokenSettings.of("key", "")), true))
                .isEmpty();
        assertThat(of("filer", listed, true)).as("the filer has no white list").hasSize(1);
        TokenSettings both = TokenSettings.of("key", "other");
        assertThat(of("filer", new SecuritySettings(TokenSettings.NONE, both, List.of()), true))
                .isEmpty();
        TokenSettings writes = TokenSettings.of("key", "");
        assertThat(of("filer", new SecuritySettings(TokenSettings.NONE, writes, List.of()), true))
                .singleElement()
                .asString()
                .contains("can read all files");
    }

    @Test
    void loopbackServerHasNoOpenPorts() {
        assertThat(OpenPorts.of(
                        "filer",
                        List.of(new InetSocketAddress("127.0.0.1", 80), new InetSocketAddress("::1", 80)),
                        80,
                        10_080,
                        SecuritySettings.OPEN,
                        false))
                .isEmpty();
    }
}
