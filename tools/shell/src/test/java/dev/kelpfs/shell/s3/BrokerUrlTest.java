package dev.kelpfs.shell.s3;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.Map;
import org.junit.jupiter.api.Test;

class BrokerUrlTest {
    @Test
    void parsesUrl() throws Exception {
        assertThat(BrokerUrl.settings("amqp", "amqps://kelp:a%2Fb+c@rabbit1:5671/%2Fphotos"))
                .isEqualTo(Map.of(
                        "hosts",
                        "rabbit1:5671",
                        "username",
                        "kelp",
                        "password",
                        "a/b+c",
                        "virtual_host",
                        "/photos",
                        "tls_enabled",
                        "true"));
        assertThat(BrokerUrl.settings("amqp", "amqp://rabbit1/")).isEqualTo(Map.of("hosts", "rabbit1"));
        assertThat(BrokerUrl.settings("nats", "tls://t0@n1,tls://t0@n2:4223"))
                .isEqualTo(Map.of("hosts", "n1,n2:4223", "token", "t0", "tls_enabled", "true"));
    }

    @Test
    void rejectsInvalidUrlWithoutLeakingPassword() {
        Map<String, String> invalid = Map.of(
                "nats", "http://u:secret@host", "amqp", "amqp://u:secret @host", "kafka", "kafka://u:secret@host");
        invalid.forEach((kind, url) -> assertThatThrownBy(() -> BrokerUrl.settings(kind, url))
                .as(url)
                .hasMessageStartingWith("-url ")
                .hasMessageNotContaining("secret"));
        assertThatThrownBy(() -> BrokerUrl.settings("nats", "nats://a:b@n1,nats://n2"))
                .hasMessageContaining("differ only in the host");
    }
}
