package dev.kelpfs.core.tls;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse.BodyHandlers;
import org.junit.jupiter.api.Test;

class PeerHttpSettingsTest {
    /** A redirect, or an address with the wrong scheme, can lead to a TLS connection. */
    @Test
    void plainHttpClientExplainsTlsFailure() throws Exception {
        InetAddress loopback = InetAddress.getLoopbackAddress();
        HttpClient client = PeerHttpSettings.PLAIN.client().build();
        try (ServerSocket server = new ServerSocket(0, 50, loopback)) {
            URI secure = URI.create("https://" + loopback.getHostAddress() + ":" + server.getLocalPort());
            assertThatThrownBy(() -> client.send(HttpRequest.newBuilder(secure).build(), BodyHandlers.discarding()))
                    .hasStackTraceContaining("supports plain HTTP only");
        }
    }
}
