package dev.kelpfs.remote.clouds;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.kelpfs.remote.EndpointPolicy;
import dev.kelpfs.remote.RemoteStorage;
import dev.kelpfs.remote.RemoteStorages;
import dev.kelpfs.wire.remote.RemoteConf;
import java.io.IOException;
import java.util.List;
import java.util.UUID;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;

/** Tests against Azurite, Microsoft's Azure emulator, which {@code real-clouds} starts. */
class AzureStorageTest {
    /** Azurite's built-in account. */
    private static final String ACCOUNT = "devstoreaccount1";

    private static final String KEY =
            "Eby8vdM02xNOcqFlqUwJPLlmEtlCDXJ1OUzFT50uSRZ6IFsuFq2UVErCz4I6tq/K1SZFPTOtr/KBHBeksoGMGw==";

    private static RemoteStorage open(String endpoint, String key) throws IOException {
        return RemoteStorages.open(
                RemoteConf.newBuilder()
                        .setName("cloud")
                        .setType("azure")
                        .setAzureAccountName(ACCOUNT)
                        .setAzureAccountKey(key)
                        .setAzureEndpoint(endpoint)
                        .build(),
                EndpointPolicy.ANY);
    }

    @Test
    void usesManagedIdentityOnlyWithAzure() throws IOException {
        open("", "").close();
        for (String endpoint : List.of("http://127.0.0.1:1/" + ACCOUNT, "https://127.0.0.1/a.blob.core.windows.net"))
            assertThatThrownBy(() -> open(endpoint, "")).hasMessageContaining("needs an account key");
    }

    @Test
    void unreachableStorageIsOutage() throws IOException {
        try (RemoteStorage storage = open("http://127.0.0.1:1/" + ACCOUNT, KEY)) {
            assertThatThrownBy(storage::buckets)
                    .isInstanceOfSatisfying(
                            IOException.class,
                            failure ->
                                    assertThat(RemoteStorages.isOutage(failure)).isTrue());
        }
    }

    @Test
    void checksEndpointPolicyOnEachRequest() throws IOException {
        try (RemoteStorage storage =
                AzureStorage.open("http://198.18.0.1/" + ACCOUNT, ACCOUNT, KEY, EndpointPolicy.CONFIGURED)) {
            assertThatThrownBy(storage::buckets).hasMessageContaining("allowUntrustedRemoteEndpoints");
        }
    }

    @Test
    @EnabledIfSystemProperty(
            named = "kelp.azurite",
            matches = "http.*",
            disabledReason = "files/remote-clouds/real-clouds starts an emulator")
    void blobsAreStoredReadCopiedAndDeleted() throws IOException {
        try (RemoteStorage storage = open(System.getProperty("kelp.azurite") + "/" + ACCOUNT, KEY)) {
            StorageContract.check(storage, "kelp-" + UUID.randomUUID());
        }
    }
}
