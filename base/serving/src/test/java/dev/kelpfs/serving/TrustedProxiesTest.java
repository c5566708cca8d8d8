package dev.kelpfs.serving;

import static org.assertj.core.api.Assertions.assertThat;

import io.netty.handler.codec.http.DefaultHttpHeaders;
import io.netty.handler.codec.http.HttpHeaders;
import java.net.InetAddress;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class TrustedProxiesTest {
    private final TrustedProxies proxies = TrustedProxies.of("10.0.0.7, 10.1.0.0/16");

    /** The first address in the header is forged by the client. */
    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "127.0.0.1 | 192.0.2.1, 198.51.100.7 | 198.51.100.7",
                        "127.0.0.1 | 192.0.2.1, 198.51.100.7, 10.1.2.3 | 198.51.100.7",
                "10.0.0.7 | 198.51.100.7:4711 | 198.51.100.7", "10.0.0.7 | 192.0.2.1, unknown, 10.1.2.3 | 10.1.2.3",
                "::1 | 2001:db8::1 | 2001:db8:0:0:0:0:0:1", "::1 | [2001:db8::1]:80 | 2001:db8:0:0:0:0:0:1",
                "10.0.0.8 | 198.51.100.7 |", "203.0.113.5 | 198.51.100.7 |"
            })
    void acceptsForwardedHeadersOnlyFromTrustedProxies(String peer, String sent, String client) {
        HttpHeaders headers =
                new DefaultHttpHeaders().add("X-Forwarded-For", sent).add("X-Forwarded-Host", "s3.example.com");
        for (int i = 0; i < 2; i++) {
            proxies.clean(InetAddress.ofLiteral(peer), headers);
            assertThat(headers.get("x-forwarded-for")).isEqualTo(client);
            assertThat(headers.contains("x-forwarded-host")).isEqualTo(client != null);
        }
    }
}
