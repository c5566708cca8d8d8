package dev.kelpfs.s3;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.kelpfs.core.Ticker;
import dev.kelpfs.core.config.Configuration;
import dev.kelpfs.core.json.JsonObject;
import dev.kelpfs.entry.EntryPath;
import dev.kelpfs.filesystem.encryption.KeySource;
import dev.kelpfs.filesystem.encryption.RewrapJob;
import dev.kelpfs.filesystem.kms.KeyManagement;
import dev.kelpfs.filesystem.kms.KmsSettings;
import dev.kelpfs.identity.Identities;
import dev.kelpfs.testkit.TestDirectories;
import dev.kelpfs.testkit.TestDirectory;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse.BodyHandlers;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;
import org.junit.jupiter.api.extension.ExtendWith;
import software.amazon.awssdk.core.sync.RequestBody;
import software.amazon.awssdk.services.s3.S3Client;
import software.amazon.awssdk.services.s3.model.S3Exception;
import software.amazon.awssdk.services.s3.model.ServerSideEncryption;

/**
 * Uploads objects while a real OpenBao rotates its key, is sealed and is unsealed. {@code gateways/s3/real-openbao}
 * starts the server.
 */
@ExtendWith(TestDirectories.class)
@EnabledIfSystemProperty(
        named = "kelp.openbao",
        matches = "http://.*",
        disabledReason = "requires an OpenBao server; run gateways/s3/real-openbao")
class OpenBaoIT {
    private static final String ADDRESS = System.getProperty("kelp.openbao", "");
    private static final String UNSEAL_KEY = System.getProperty("kelp.openbao.key", "");

    private static String post(String path, JsonObject body) throws Exception {
        try (HttpClient http = HttpClient.newHttpClient()) {
            var response = http.send(
                    HttpRequest.newBuilder(URI.create(ADDRESS + "/v1/" + path))
                            .header("X-Vault-Token", "root")
                            .POST(BodyPublishers.ofString(body.toString()))
                            .build(),
                    BodyHandlers.ofString());
            assertThat(response.statusCode()).as(response.body()).isBetween(200, 204);
            return response.body();
        }
    }

    /** Creates a role as described in docs/kms.md, Setup. */
    private static KmsSettings settings() throws Exception {
        post("sys/auth/approle", new JsonObject().put("type", "approle"));
        post("sys/policies/acl/kelp", new JsonObject().put("policy", """
                path "transit/datakey/plaintext/kelp-*" { capabilities = ["update"] }
                path "transit/decrypt/kelp-*" { capabilities = ["update"] }
                path "transit/rewrap/kelp-*" { capabilities = ["update"] }"""));
        post(
                "auth/approle/role/kelp",
                new JsonObject().put("token_policies", "kelp").put("role_id", "gateways"));
        String secret = post("auth/approle/role/kelp/secret-id", new JsonObject())
                .replaceAll("(?s).*\"secret_id\":\"([^\"]+)\".*", "$1");
        return KmsSettings.of(
                        Configuration.of(Map.of(
                                "WEED_KMS_DEFAULT_PROVIDER",
                                "bao",
                                "WEED_KMS_PROVIDERS_BAO_TYPE",
                                "openbao",
                                "WEED_KMS_PROVIDERS_BAO_ADDRESS",
                                ADDRESS,
                                "WEED_KMS_PROVIDERS_BAO_ROLE_ID",
                                "gateways",
                                "WEED_KMS_PROVIDERS_BAO_SECRET_ID",
                                secret,
                                "WEED_KMS_PROVIDERS_BAO_DEFAULT_KEY",
                                "kelp-bills")),
                        file -> Optional.empty())
                .orElseThrow();
    }

    private static String putErrorCode(S3Client client, String name) {
        return EncryptionIT.codeOf(() -> client.putObject(
                request -> request.bucket("bills")
                        .key("x")
                        .ssekmsKeyId(name)
                        .serverSideEncryption(ServerSideEncryption.AWS_KMS),
                RequestBody.fromString("x")));
    }

    private static void put(S3Client client, String key) {
        client.putObject(
                request -> request.bucket("bills").key(key).serverSideEncryption(ServerSideEncryption.AWS_KMS),
                RequestBody.fromString(key));
    }

    private static String get(S3Client client, String key) {
        return client.getObjectAsBytes(request -> request.bucket("bills").key(key))
                .asUtf8String();
    }

    @Test
    void uploadsSurviveKeyRotationAndSealing(TestDirectory directory) throws Exception {
        post("sys/mounts/transit", new JsonObject().put("type", "transit"));
        post("transit/keys/kelp-bills", new JsonObject());
        post("transit/keys/others", new JsonObject());
        KmsSettings settings = settings();
        try (S3Cluster cluster = S3Cluster.start(directory, Identities.NONE)) {
            KeySource keys = KeySource.FILER.withService(Optional.of(settings));
            S3Server gateway = cluster.startGateway(
                    config -> new S3Config(config.server(), EncryptionIT.ANNA).with(S3Config.ENCRYPTION, keys));
            S3Server other = cluster.startGateway(
                    config -> new S3Config(config.server(), EncryptionIT.ANNA).with(S3Config.ENCRYPTION, keys));
            try (S3Client client = EncryptionIT.client(gateway, 1);
                    S3Client reader = EncryptionIT.client(other, 1)) {
                client.createBucket(request -> request.bucket("bills"));
                put(client, "old");
                post("transit/keys/kelp-bills/rotate", new JsonObject());
                put(client, "new");
                assertThat(get(reader, "old")).isEqualTo("old");

                post("sys/seal", new JsonObject());
                assertThatThrownBy(() -> put(client, "sealed"))
                        .isInstanceOfSatisfying(
                                S3Exception.class,
                                rejected -> assertThat(rejected.statusCode()).isEqualTo(503));
                assertThatThrownBy(() -> get(reader, "new"))
                        .isInstanceOf(S3Exception.class)
                        .hasMessageContaining("sealed");
                post("sys/unseal", new JsonObject().put("key", UNSEAL_KEY));
                put(client, "sealed");
                assertThat(get(reader, "new")).isEqualTo("new");

                try (KeyManagement service = KeyManagement.start(settings, Ticker.system())) {
                    RewrapJob run = new RewrapJob(cluster.files(), service, (path, problem) -> {});
                    run.run(EntryPath.parse("/buckets/bills"));
                    assertThat(run.changed()).isEqualTo(1);
                }
                post("transit/keys/kelp-bills/config", new JsonObject().put("min_decryption_version", 2));
                assertThat(get(reader, "old")).isEqualTo("old");
                assertThat(putErrorCode(client, "kelp-missing")).isEqualTo("KMS.NotFoundException");
                assertThat(putErrorCode(client, "others"))
                        .as("not permitted for this role")
                        .isEqualTo("KMS.NotFoundException");
            }
        }
    }
}
