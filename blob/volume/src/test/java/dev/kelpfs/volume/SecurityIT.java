package dev.kelpfs.volume;

import static dev.kelpfs.volume.RunningServer.text;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.kelpfs.core.token.TokenKey;
import dev.kelpfs.serving.RecoveryCallers;
import dev.kelpfs.serving.SecuritySettings;
import dev.kelpfs.serving.TokenSettings;
import dev.kelpfs.testkit.TestDirectories;
import dev.kelpfs.testkit.TestDirectory;
import dev.kelpfs.wire.volume.ReadNeedleBlobRequest;
import dev.kelpfs.wire.volume.ReadNeedleMetaRequest;
import dev.kelpfs.wire.volume.VolumeStatusRequest;
import dev.kelpfs.wire.volume.WriteNeedleBlobRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.InstantSource;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

@ExtendWith(TestDirectories.class)
class SecurityIT {
    private static final String FILE = "/3,01637037d6";
    private static final byte[] HELLO = "hello".getBytes(StandardCharsets.US_ASCII);

    @Test
    void requiresTokensWhenKeysAreSet(TestDirectory directory) throws Exception {
        SecuritySettings keys = new SecuritySettings(TokenSettings.of("write", "read"), TokenSettings.NONE, List.of());
        try (RunningServer server = RunningServer.start(directory.path(), config -> config.withSecurity(keys))) {
            server.allocate(3);
            String write = Tokens.signed("write", "3,01637037d6");
            String read = Tokens.signed("read", "3,01637037d6");

            HttpResponse<byte[]> denied = server.put(FILE, HELLO);
            assertThat(denied.statusCode()).isEqualTo(401);
            assertThat(text(denied))
                    .contains("missing jwt")
                    .contains("/dir/assign")
                    .contains("/dir/lookup?fileId=");
            HttpResponse<byte[]> wrong = server.put(FILE, HELLO, "Authorization", "Bearer " + read);
            assertThat(wrong.statusCode()).isEqualTo(401);
            assertThat(text(wrong)).contains("wrong jwt");
            assertThat(server.put(FILE, HELLO, "Authorization", "BEARER " + write)
                            .statusCode())
                    .isEqualTo(201);
            assertThat(server.get(FILE).statusCode()).isEqualTo(401);
            assertThat(server.get("/nonsense").statusCode()).isEqualTo(401);
            assertThat(server.get(FILE + "?jwt=" + read).body()).isEqualTo(HELLO);
            assertThat(server.get("/3/01637037d6/name", "Cookie", "a=b; AT=" + read)
                            .body())
                    .isEqualTo(HELLO);
            assertThat(server.get(FILE + "?jwt=bad", "Authorization", "Bearer " + read)
                            .statusCode())
                    .as("the query parameter takes precedence")
                    .isEqualTo(401);
            assertThat(server.delete(FILE).statusCode()).isEqualTo(401);
            assertThat(server.get("/ui/index.html").statusCode())
                    .as("the UI is unavailable when writes require a token")
                    .isEqualTo(401);
            assertThat(server.delete(FILE, "Authorization", "Bearer " + write).statusCode())
                    .isEqualTo(202);
        }
    }

    @Test
    void tokenCoversOnlyAssignedIds(TestDirectory directory) throws Exception {
        SecuritySettings keys = new SecuritySettings(TokenSettings.of("write", ""), TokenSettings.NONE, List.of());
        TokenKey master = new TokenKey("write", 10, InstantSource.system());
        try (RunningServer server = RunningServer.start(directory.path(), config -> config.withSecurity(keys))) {
            server.allocate(3);
            String three = "Bearer " + master.sign("3,01637037d6", 3);
            String seaweedToken = Tokens.bearer("write", "3,01637037d6");
            assertThat(server.put(FILE + "_2", HELLO, "Authorization", three).statusCode())
                    .isEqualTo(201);
            assertThat(server.put(FILE + "_3", HELLO, "Authorization", three).statusCode())
                    .isEqualTo(401);
            assertThat(server.put(FILE + "_9999", HELLO, "Authorization", seaweedToken)
                            .statusCode())
                    .isEqualTo(201);
            assertThat(server.put(FILE + "_10000", HELLO, "Authorization", seaweedToken)
                            .statusCode())
                    .isEqualTo(400);
        }
    }

    @Test
    void whiteListGuardsWritesAndAdminCalls(TestDirectory directory) throws Exception {
        SecuritySettings elsewhere =
                new SecuritySettings(TokenSettings.of("", ""), TokenSettings.NONE, List.of("10.1.2.3"));
        try (RunningServer server = RunningServer.start(directory.path(), config -> config.withSecurity(elsewhere))) {
            HttpResponse<byte[]> denied = server.put(FILE, HELLO);
            assertThat(denied.statusCode()).isEqualTo(401);
            assertThat(denied.body()).isEmpty();
            assertThat(server.delete(FILE).statusCode()).isEqualTo(401);
            assertThat(server.get(FILE).statusCode()).isEqualTo(404);
            assertThatThrownBy(() -> server.allocate(3)).hasMessageContaining("white list");
            assertThatThrownBy(() -> server.admin().readNeedleBlob(ReadNeedleBlobRequest.getDefaultInstance()))
                    .hasMessageContaining("white list");
            assertThatThrownBy(() -> server.admin().readNeedleMeta(ReadNeedleMetaRequest.getDefaultInstance()))
                    .hasMessageContaining("white list");
            assertThatThrownBy(() -> server.admin().writeNeedleBlob(WriteNeedleBlobRequest.getDefaultInstance()))
                    .hasMessageContaining("white list");
            assertThatThrownBy(() -> server.admin().volumeStatus(VolumeStatusRequest.getDefaultInstance()))
                    .hasMessageContaining("white list");
        }
        SecuritySettings here =
                new SecuritySettings(TokenSettings.of("", ""), TokenSettings.NONE, List.of("127.0.0.0/8"));
        try (RunningServer server = RunningServer.start(directory.path(), config -> config.withSecurity(here))) {
            server.allocate(3);
            assertThat(server.put(FILE, HELLO).statusCode()).isEqualTo(201);
        }
        SecuritySettings wrong =
                new SecuritySettings(TokenSettings.of("", ""), TokenSettings.NONE, List.of("example.org"));
        assertThatThrownBy(() -> RunningServer.start(directory.path(), config -> config.withSecurity(wrong)))
                .hasMessageContaining("example.org");
    }

    @Test
    void reloadsWhiteListAndKeysEvenIfInitiallyUnset(TestDirectory directory) throws Exception {
        try (RunningServer server = RunningServer.start(directory.path())) {
            server.allocate(3);
            assertThat(server.put(FILE, HELLO).statusCode()).isEqualTo(201);
            assertThat(server.get("/ui/index.html").statusCode()).isEqualTo(200);

            server.server()
                    .updateSecurity(
                            new SecuritySettings(TokenSettings.of("write", "read"), TokenSettings.NONE, List.of()));
            assertThat(server.put(FILE, HELLO).statusCode()).isEqualTo(401);
            assertThat(server.get(FILE).statusCode()).isEqualTo(401);
            assertThat(server.get("/ui/index.html").statusCode()).isEqualTo(401);
            assertThat(server.get(FILE + "?jwt=" + Tokens.signed("read", "3,01637037d6"))
                            .body())
                    .isEqualTo(HELLO);

            server.server()
                    .updateSecurity(
                            new SecuritySettings(TokenSettings.of("", ""), TokenSettings.NONE, List.of("10.1.2.3")));
            assertThat(server.get(FILE).body()).isEqualTo(HELLO);
            assertThat(server.put(FILE, HELLO).statusCode()).isEqualTo(401);
            assertThatThrownBy(() -> server.allocate(4)).hasMessageContaining("white list");

            server.server().updateSecurity(SecuritySettings.OPEN);
            assertThat(server.put(FILE, HELLO).statusCode()).isIn(201, 204);
        }
    }

    @Test
    void deniesCrossSiteWritesUnlessOriginAllowed(TestDirectory directory) throws Exception {
        SecuritySettings named = new SecuritySettings(
                TokenSettings.NONE,
                TokenSettings.NONE,
                List.of(),
                false,
                List.of("http://good.example"),
                RecoveryCallers.ALL);
        try (RunningServer server = RunningServer.start(directory.path(), config -> config.withSecurity(named))) {
            server.allocate(3);
            assertThat(server.put(FILE, HELLO, "Origin", "http://evil.example").statusCode())
                    .isEqualTo(403);
            assertThat(server.put(FILE, HELLO, "Origin", "http://good.example", "Sec-Fetch-Site", "cross-site")
                            .statusCode())
                    .isEqualTo(201);
            assertThat(server.delete(FILE, "Sec-Fetch-Site", "cross-site").statusCode())
                    .isEqualTo(403);
            assertThat(server.get(FILE, "Origin", "http://evil.example").body()).isEqualTo(HELLO);
        }
    }

    @Test
    void newVolumesAreMountedOnReload(TestDirectory directory) throws Exception {
        Path elsewhere = Files.createDirectory(directory.resolve("elsewhere"));
        Path here = Files.createDirectory(directory.resolve("here"));
        try (RunningServer server = RunningServer.start(elsewhere)) {
            server.allocate(3);
            assertThat(server.put(FILE, HELLO).statusCode()).isEqualTo(201);
        }
        try (RunningServer server = RunningServer.start(here)) {
            for (String end : List.of(".dat", ".idx", ".vif")) {
                Path file = elsewhere.resolve("3" + end);
                if (Files.exists(file)) Files.copy(file, here.resolve("3" + end));
            }
            assertThat(server.get(FILE).statusCode()).isEqualTo(404);
            server.server().reload();
            assertThat(server.get(FILE).body()).isEqualTo(HELLO);
        }
    }
}
