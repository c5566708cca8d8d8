package dev.kelpfs.remote.clouds;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.kelpfs.remote.EndpointPolicy;
import dev.kelpfs.remote.RemoteStorage;
import dev.kelpfs.remote.RemoteStorages;
import dev.kelpfs.wire.remote.RemoteConf;
import java.io.IOException;
import java.util.Map;
import java.util.UUID;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;

/** Tests against an emulator, which {@code real-clouds} starts. */
class GoogleStorageTest {
    private static RemoteStorage open(String emulator, String credentials) throws IOException {
        RemoteConf definition = RemoteConf.newBuilder()
                .setName("cloud")
                .setType("gcs")
                .setGcsProjectId("test")
                .setGcsGoogleApplicationCredentials(credentials)
                .build();
        return new GoogleProvider(Map.of("STORAGE_EMULATOR_HOST", emulator)).open(definition, EndpointPolicy.ANY);
    }

    @Test
    void rejectsCredentialsThatReferToOtherLocations() {
        assertThatThrownBy(() -> open("", "/etc/google.json")).hasMessageContaining("run remote.configure again");
        assertThatThrownBy(() -> open("", "{\"type\":\"authorized_user\"}")).isInstanceOf(IOException.class);
    }

    @Test
    @EnabledIfSystemProperty(
            named = "kelp.google",
            matches = "http.*",
            disabledReason = "files/remote-clouds/real-clouds starts an emulator")
    void objectsAreStoredReadCopiedAndDeleted() throws IOException {
        try (RemoteStorage storage = open(System.getProperty("kelp.google"), "")) {
            StorageContract.check(storage, "kelp-" + UUID.randomUUID());
        }
        try (RemoteStorage storage = open("127.0.0.1:1", "")) {
            assertThatThrownBy(storage::buckets)
                    .isInstanceOfSatisfying(
                            IOException.class,
                            failure ->
                                    assertThat(RemoteStorages.isOutage(failure)).isTrue());
        }
    }
}
