package dev.kelpfs.filer;

import static org.assertj.core.api.Assertions.assertThat;

import dev.kelpfs.serving.Server;
import dev.kelpfs.testkit.Await;
import dev.kelpfs.testkit.TestDirectory;
import dev.kelpfs.testkit.exchanges.RawHttpClient;
import dev.kelpfs.testkit.exchanges.RawHttpClient.RawResponse;
import dev.kelpfs.wire.filer.AtomicRenameEntryRequest;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.Map;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.Test;

class PathRulesFileIT {
    private static final String RULES =
            "{\"version\": 1, \"locations\": [{\"locationPrefix\": \"/fixed/\", \"readOnly\": true}]}";

    /** Regression test: a filer that could not load its rules accepted writes to forbidden paths. */
    @Test
    void rejectsWritesUntilRulesAreLoaded() throws Exception {
        try (TestDirectory directory = TestDirectory.create("path-rules-file");
                FilerCluster cluster = FilerCluster.start(directory)) {
            try (Server before = cluster.standaloneFiler("names", UnaryOperator.identity())) {
                // Upload elsewhere and rename, because a file written there directly would be stored inline in its
                // entry.
                assertThat(put(before, "/elsewhere", RULES)).isEqualTo(201);
                cluster.setRules(before, "{}");
                cluster.calls(before)
                        .atomicRenameEntry(AtomicRenameEntryRequest.newBuilder()
                                .setOldDirectory("/")
                                .setOldName("elsewhere")
                                .setNewDirectory("/etc/seaweedfs")
                                .setNewName("filer.conf")
                                .build());
                assertThat(put(before, "/fixed/a", "x")).isEqualTo(507);
            }
            cluster.stopVolumes();
            Server filer = cluster.standaloneFiler("names", UnaryOperator.identity());
            RawResponse rejected =
                    RawHttpClient.send(filer.address().http(), "PUT", "/free?saveInside=true", Map.of(), new byte[1]);
            assertThat(rejected.status()).isEqualTo(507);
            assertThat(rejected.text()).contains("/etc/seaweedfs/filer.conf cannot be read");
            cluster.startVolumes();
            Await.until(
                    "the rules are loaded", Await.MAX_TIMEOUT, () -> put(filer, "/free?saveInside=true", "x") == 201);
            assertThat(put(filer, "/fixed/a?saveInside=true", "x")).isEqualTo(507);
        }
    }

    private static int put(Server filer, String target, String content) throws IOException {
        return send(filer, "PUT", target, content);
    }

    private static int send(Server filer, String method, String target, String content) throws IOException {
        return RawHttpClient.send(
                        filer.address().http(), method, target, Map.of(), content.getBytes(StandardCharsets.UTF_8))
                .status();
    }
}
