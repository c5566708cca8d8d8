package dev.kelpfs.cli.command;

import static org.assertj.core.api.Assertions.assertThat;

import dev.kelpfs.core.config.KnownKey;
import java.util.List;
import org.junit.jupiter.api.Test;

class ConfigurationKeysTest {
    @Test
    void everyKeyIsDeclaredOnce() {
        assertThat(ConfigurationKeys.ALL.list())
                .extracting(KnownKey::pattern)
                .isNotEmpty()
                .doesNotHaveDuplicates();
    }

    @Test
    void recognizesKeysFromEveryFile() {
        assertThat(List.of(
                        "master.maintenance.scripts",
                        "cluster.sw.master",
                        "storage.backend.s3.default.region",
                        "mysql.password",
                        "filer.options.buckets_folder",
                        "notification.kafka.hosts",
                        "sink.s3.bucket",
                        "elastic7.index.max_result_window",
                        "redis2.archive.location",
                        "credential.postgres.schema",
                        "grpc.msg_broker.client_key",
                        "https.filer.disable_tls_verify_client_cert",
                        "s3.sse.kek.passphrase"))
                .allSatisfy(key ->
                        assertThat(ConfigurationKeys.ALL.find(key)).as(key).isPresent());
    }
}
