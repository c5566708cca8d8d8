package dev.kelpfs.s3;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import dev.kelpfs.entry.EntryPath;
import dev.kelpfs.identity.Identities;
import dev.kelpfs.testkit.TestDirectories;
import dev.kelpfs.testkit.TestDirectory;
import dev.kelpfs.wire.filer.Entry;
import dev.kelpfs.wire.filer.FuseAttributes;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/** Checks that a standalone gateway applies a setting to the first request after the change was acknowledged. */
@ExtendWith(TestDirectories.class)
class RemoteSettingsIT {
    private static final int ROUNDS = 10;
    private static final String USER = "/etc/iam/identities/anonymous.json";
    private static final String LIMITS = "/etc/s3/circuit_breaker.json";

    @Test
    void nextRequestSeesChangedPermissionsAndLimits(TestDirectory directory) throws Exception {
        try (S3Cluster cluster = S3Cluster.start(directory, Identities.NONE);
                HttpClient http = HttpClient.newHttpClient()) {
            write(cluster, USER, "{\"name\": \"anonymous\", \"actions\": [\"Admin\"]}");
            URI bucket = URI.create("http://"
                    + cluster.startGateway(config -> config).server().address().http() + "/photos");
            assertThat(put(http, bucket, "")).isEqualTo(200);
            URI object = URI.create(bucket + "/key");
            for (int round = 0; round < ROUNDS; round++) {
                write(cluster, USER, "{\"name\": \"anonymous\", \"actions\": [\"Read\"]}");
                assertThat(put(http, object, "")).as("revoked").isEqualTo(403);
                write(cluster, USER, "{\"name\": \"anonymous\", \"actions\": [\"Admin\"]}");
                assertThat(put(http, object, "")).as("granted").isEqualTo(200);
                write(cluster, LIMITS, "{\"global\": {\"enabled\": true, \"actions\": {\"Write:MB\": 1}}}");
                assertThat(put(http, object, "ab")).as("limited").isEqualTo(503);
                write(cluster, LIMITS, "{}");
                assertThat(put(http, object, "ab")).as("unlimited").isEqualTo(200);
            }
        }
    }

    private static int put(HttpClient http, URI url, String content) throws IOException, InterruptedException {
        HttpRequest request = HttpRequest.newBuilder(url)
                .version(HttpClient.Version.HTTP_1_1)
                .PUT(HttpRequest.BodyPublishers.ofString(content))
                .build();
        return http.send(request, HttpResponse.BodyHandlers.discarding()).statusCode();
    }

    private static void write(S3Cluster cluster, String file, String text) throws IOException {
        EntryPath path = EntryPath.parse(file);
        Entry entry = Entry.newBuilder()
                .setContent(ByteString.copyFromUtf8(text))
                .setAttributes(
                        FuseAttributes.newBuilder().setMtime(1).setCrtime(1).setFileMode(0600))
                .build();
        cluster.files().change(List.of(path), changes -> {
            changes.put(path, entry);
            return path;
        });
    }
}
