package dev.kelpfs.master;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.kelpfs.disk.memory.MemoryDisk;
import dev.kelpfs.serving.SecuritySettings;
import dev.kelpfs.serving.TokenSettings;
import dev.kelpfs.testkit.Await;
import dev.kelpfs.wire.kelp.ForgetServerRequest;
import dev.kelpfs.wire.kelp.HealthRequest;
import dev.kelpfs.wire.master.AssignRequest;
import dev.kelpfs.wire.master.LookupVolumeRequest;
import dev.kelpfs.wire.master.RaftRemoveServerRequest;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Base64;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Tests a master's white list and the tokens that it signs. */
class GuardedMasterIT {
    private static final Duration TIMEOUT = Duration.ofSeconds(60);

    @Test
    void whiteListAppliesOnlyToGuardedPaths() throws Exception {
        try (MasterHarness harness = new MasterHarness(new MemoryDisk(), config -> config)) {
            harness.connected("a", "r1", 10);
            harness.master.updateSecurity(security("", 10, "", 60, "10.0.0.0/8"));
            for (String path : List.of(
                    "/dir/assign",
                    "/dir/lookup?volumeId=1",
                    "/dir/status",
                    "/vol/grow?count=1",
                    "/vol/status",
                    "/vol/vacuum",
                    "/col/delete?collection=x",
                    "/collection/info?collection=x",
                    "/submit")) {
                HttpResponse<String> denied = harness.get(path);
                assertThat(denied.statusCode()).as(path).isEqualTo(401);
                assertThat(denied.body()).as(path).isEmpty();
                assertThat(harness.postForm(path, "count=1").statusCode())
                        .as(path)
                        .isEqualTo(401);
            }
            for (String path :
                    List.of("/", "/ui/index.html", "/healthz", "/readyz", "/cluster/status", "/cluster/healthz")) {
                assertThat(harness.get(path).statusCode()).as(path).isEqualTo(200);
            }
            assertThat(harness.get("/1,01637037d6").statusCode()).isEqualTo(404);
            assertThatThrownBy(() -> harness.grpc().raftRemoveServer(RaftRemoveServerRequest.getDefaultInstance()))
                    .hasMessageContaining("PERMISSION_DENIED");
            assertThatThrownBy(() -> harness.masters().forgetServer(ForgetServerRequest.getDefaultInstance()))
                    .hasMessageContaining("PERMISSION_DENIED");
            assertThatThrownBy(() -> harness.masters().health(HealthRequest.getDefaultInstance()))
                    .hasMessageContaining("PERMISSION_DENIED");
        }
    }

    /**
     * Masters also change state on GET, which any web page can trigger from a visitor's browser, for example through an
     * image URL.
     */
    @Test
    void deniesCrossSiteChanges() throws Exception {
        try (MasterHarness harness = new MasterHarness(new MemoryDisk(), config -> config)) {
            harness.connected("a", "r1", 10);
            for (String path :
                    List.of("/dir/assign", "/vol/grow?count=1", "/vol/vacuum", "/col/delete?collection=x", "/submit")) {
                for (String[] foreign : new String[][] {
                    {"Sec-Fetch-Site", "cross-site"},
                    {"Origin", "http://evil.example"},
                    {"User-Agent", "Mozilla/5.0 (X11; Linux)"}
                }) {
                    HttpResponse<String> denied = harness.send(
                            HttpRequest.newBuilder(harness.uri(path)).header(foreign[0], foreign[1]));
                    assertThat(denied.statusCode())
                            .as("%s with %s", path, foreign[1])
                            .isEqualTo(403);
                }
                HttpResponse<String> posted = harness.send(HttpRequest.newBuilder(harness.uri(path))
                        .header("Sec-Fetch-Site", "cross-site")
                        .POST(BodyPublishers.noBody()));
                assertThat(posted.statusCode()).as(path).isEqualTo(403);
            }
            for (String site : List.of("none", "same-origin")) {
                assertThat(harness.send(HttpRequest.newBuilder(harness.uri("/dir/assign"))
                                        .header("User-Agent", "Mozilla/5.0")
                                        .header("Sec-Fetch-Site", site))
                                .statusCode())
                        .as(site)
                        .isEqualTo(200);
            }
            assertThat(harness.send(HttpRequest.newBuilder(harness.uri("/dir/status"))
                                    .header("Sec-Fetch-Site", "cross-site"))
                            .statusCode())
                    .as("reads are allowed")
                    .isEqualTo(200);
        }
    }

    @Test
    void tokenIsScopedToFileForEveryIdForm() throws Exception {
        SecuritySettings security = security("write key", 10, "read key", 60);
        try (MasterHarness harness = new MasterHarness(new MemoryDisk(), config -> config.withSecurity(security))) {
            harness.connected("a", "r1", 10);
            String fid =
                    harness.grpc().assign(AssignRequest.getDefaultInstance()).getFid();
            String lookup = "/dir/lookup?fileId=" + fid;
            Await.until(
                    "the volume is found", TIMEOUT, () -> harness.get(lookup).statusCode() == 200);
            String writes = token(harness.get(lookup));
            for (String form : List.of("", "_1", ".jpg", "_1.jpg")) {
                String expected = "{\"fid\":\"" + fid + "\",\"count\":" + (form.startsWith("_1") ? 2 : 1) + ",\"exp\":";
                assertThat(claims(token(harness.get(lookup + form)))).as(form).startsWith(expected);
                String overGrpc = harness.grpc()
                        .lookupVolume(LookupVolumeRequest.newBuilder()
                                .addVolumeOrFileIds(fid + form)
                                .build())
                        .getVolumeIdLocations(0)
                        .getAuth();
                assertThat(claims(overGrpc)).as(form).startsWith(expected);
            }
            String reads = token(harness.get(lookup + "&read=yes"));
            assertThat(claims(reads)).startsWith("{\"fid\":\"" + fid + "\",");
            assertThat(signature(reads)).isNotEqualTo(signature(writes));
            HttpResponse<String> volumeLookup = harness.get("/dir/lookup?volumeId=" + fid);
            assertThat(volumeLookup.statusCode()).isEqualTo(200);
            assertThat(volumeLookup.headers().firstValue("Authorization")).isEmpty();
            HttpResponse<String> assigned = harness.get("/dir/assign");
            String claims = claims(token(assigned));
            assertThat(claims).contains("\"count\":1,");
            assertThat(assigned.body()).contains(claims.substring(1).replaceFirst(",\"count.*", ""));
        }
    }

    @Test
    void enablesAndUpdatesWhiteListAndKeysAtRuntime() throws Exception {
        try (MasterHarness harness = new MasterHarness(new MemoryDisk(), config -> config)) {
            harness.connected("a", "r1", 10);
            assertThat(harness.get("/dir/assign").headers().firstValue("Authorization"))
                    .isEmpty();

            harness.master.updateSecurity(security("key", 10, "", 0, "127.0.0.1", "::1"));
            assertThat(claims(token(harness.get("/dir/assign")))).contains("\"exp\":");

            harness.master.updateSecurity(security("", 0, "", 0, "10.1.2.3"));
            assertThat(harness.get("/dir/assign").statusCode()).isEqualTo(401);
            assertThat(harness.get("/cluster/status").statusCode()).isEqualTo(200);

            assertThatThrownBy(() -> harness.master.updateSecurity(security("key", 0, "", 0, "nonsense")))
                    .hasMessageContaining("nonsense");
            assertThat(harness.get("/dir/assign").statusCode()).as("unchanged").isEqualTo(401);

            harness.master.updateSecurity(SecuritySettings.OPEN);
            assertThat(harness.get("/dir/assign").headers().firstValue("Authorization"))
                    .isEmpty();
        }
    }

    private static String token(HttpResponse<String> response) {
        String header = response.headers().firstValue("Authorization").orElse("");
        assertThat(header).startsWith("Bearer ");
        return header.substring("Bearer ".length());
    }

    private static String claims(String token) {
        assertThat(token).contains(".");
        return new String(Base64.getUrlDecoder().decode(token.split("\\.")[1]), StandardCharsets.UTF_8);
    }

    private static String signature(String token) {
        return token.split("\\.")[2];
    }

    private static SecuritySettings security(
            String writeKey, int writeSeconds, String readKey, int readSeconds, String... whiteList) {
        return new SecuritySettings(
                new TokenSettings(writeKey, writeSeconds, readKey, readSeconds),
                TokenSettings.NONE,
                List.of(whiteList));
    }
}
