package dev.kelpfs.filesystem.kms;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.github.benmanes.caffeine.cache.Cache;
import dev.kelpfs.core.Ticker;
import dev.kelpfs.core.config.Configuration;
import dev.kelpfs.core.config.ConfigurationException;
import dev.kelpfs.core.config.TextFileReader;
import dev.kelpfs.filesystem.kms.KeyManagement.DataKey;
import dev.kelpfs.filesystem.object.ObjectError;
import dev.kelpfs.filesystem.object.ObjectException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class KmsSettingsTest {
    private static final TextFileReader FILES =
            file -> file.toString().equals("/run/token") ? Optional.of("s.1\n") : Optional.empty();

    /**
     * Parses settings for the provider {@code bao}.
     *
     * @param settings space-separated {@code key=value} pairs
     */
    private static Optional<KmsSettings> settings(String settings) throws ConfigurationException {
        Map<String, String> variables = new HashMap<>();
        variables.put("WEED_KMS_DEFAULT_PROVIDER", "bao");
        for (String each : settings.split(" ")) {
            variables.put(Configuration.variable("kms.providers.bao." + each.split("=")[0]), each.split("=")[1]);
        }
        return KmsSettings.of(Configuration.of(variables), FILES);
    }

    @Test
    void readsTokenFromFile() throws Exception {
        KmsSettings settings = settings(
                        "type=vault address=https://bao:8200/ transit_path=/team/transit/ token_file=/run/token")
                .orElseThrow();
        assertThat(settings).hasToString("KmsSettings[https://bao:8200/v1/team/transit]");
        assertThat(settings.credentials().secret().read()).isEqualTo("s.1");
        assertThat(settings("type=server")).isEmpty();
        assertThat(KmsSettings.of(Configuration.of(Map.of()), FILES)).isEmpty();
    }

    @Test
    void readsSettingsFromIdentitiesFile() throws Exception {
        assertThat(KmsSection.read("""
                {"identities": [], "kms": {"default_provider": "openbao", "providers": {"openbao": {"type": "openbao",
                  "address": "http://localhost:8200", "token": "root", "cache_enabled": true, "request_timeout": 30}}}}""", FILES))
                .map(KmsSettings::timeout)
                .map(time -> time.toSeconds())
                .contains(30L);
        assertThat(KmsSection.read("{\"identities\": []}", FILES)).isEmpty();
        assertThatThrownBy(() -> KmsSection.read("{\"kms\": {\"buckets\": {\"a\": {\"provider\": \"b\"}}}}", FILES))
                .isInstanceOf(ConfigurationException.class)
                .hasMessageContaining("kms.buckets");
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "type=aws address=https://bao token=a|type must be openbao, vault or server",
                "type=openbao token=a|address must be a URL",
                "type=openbao address=https://bao|token_file",
                "type=openbao address=https://bao token=a token_file=/run/token|token_file",
                "type=openbao address=https://bao role_id=a|secret_id_file",
                "type=openbao address=http://bao token=a ca_cert=/ca|use https://",
                "type=openbao address=https://bao token=a ca_cert=/ca|/ca",
                "type=openbao address=https://bao token=a transit_path=../sys|transit_path",
                "type=openbao address=https://bao token=a default_key=a/b|default_key",
                "type=openbao address=https://bao token=a request_timeout=0|request_timeout"
            })
    void rejectsInvalidSettings(String settings, String reason) {
        assertThatThrownBy(() -> settings(settings))
                .isInstanceOf(ConfigurationException.class)
                .hasMessageContaining(reason);
    }

    @Test
    void evictsKeysByAgeAndCount() {
        AtomicLong nanos = new AtomicLong(Long.MAX_VALUE - 1);
        Cache<String, String> keys = KeyManagement.keyCache(nanos::get);
        for (int i = 0; i <= KeyManagement.MAX_CACHED_KEYS; i++) keys.put("k" + i, "v" + i);
        assertThat(keys.asMap().keySet().stream()).hasSize(KeyManagement.MAX_CACHED_KEYS);
        nanos.addAndGet(KeyManagement.KEY_TTL.toNanos());
        assertThat(keys.asMap().keySet().stream()).isEmpty();
    }

    /** Sends more requests than are allowed to wait for the KMS concurrently. */
    @Test
    void timesOutOnUnresponsiveKms() throws Exception {
        try (ServerSocket silent = new ServerSocket(0, 50, InetAddress.getLoopbackAddress());
                ExecutorService requests = Executors.newVirtualThreadPerTaskExecutor()) {
            KmsSettings settings = settings(
                            "type=openbao token=a request_timeout=1 address=http://127.0.0.1:" + silent.getLocalPort())
                    .orElseThrow();
            try (KeyManagement keys = KeyManagement.start(settings, Ticker.system())) {
                List<Callable<DataKey>> all = Collections.nCopies(100, () -> keys.create("a"));
                assertThat(requests.invokeAll(all))
                        .extracting(Future::exceptionNow)
                        .allSatisfy(rejected -> assertThat(((ObjectException) rejected).error())
                                .isEqualTo(ObjectError.SERVICE_UNAVAILABLE));
            }
        }
    }
}
