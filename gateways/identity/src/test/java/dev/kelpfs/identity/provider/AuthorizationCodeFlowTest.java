package dev.kelpfs.identity.provider;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.sun.net.httpserver.HttpServer;
import dev.kelpfs.identity.provider.AuthorizationCodeFlow.Client;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.time.InstantSource;
import org.junit.jupiter.api.Test;

class AuthorizationCodeFlowTest {
    /** Otherwise all logged-in users would be logged out whenever the provider is overloaded. */
    @Test
    void transientProviderErrorsAreNotRejections() throws Exception {
        int[] status = {0};
        HttpServer provider = HttpServer.create(new InetSocketAddress("127.0.0.1", 0), 0);
        provider.createContext("/token", exchange -> {
            byte[] body = "{\"error\": \"some_reason\"}".getBytes(UTF_8);
            exchange.sendResponseHeaders(status[0], body.length);
            exchange.getResponseBody().write(body);
            exchange.close();
        });
        provider.start();
        try {
            String url = "http://127.0.0.1:" + provider.getAddress().getPort();
            WebDocuments site = address -> """
                    {"issuer": "%1$s", "authorization_endpoint": "%1$s/login", "token_endpoint": "%1$s/token"}""".formatted(url);
            AuthorizationCodeFlow flow =
                    new AuthorizationCodeFlow(site, new ProviderTokens(site, InstantSource.system()));
            Client client = new Client(url, "kelp", () -> "secret", "openid");
            status[0] = 400;
            assertThatThrownBy(() -> flow.renew(client, "renewal"))
                    .isInstanceOf(TokenException.class)
                    .hasMessageContaining("some_reason");
            for (int busy : new int[] {429, 503}) {
                status[0] = busy;
                assertThatThrownBy(() -> flow.renew(client, "renewal"))
                        .isInstanceOf(IOException.class)
                        .hasMessageContaining("status " + busy);
            }
        } finally {
            provider.stop(0);
        }
    }
}
