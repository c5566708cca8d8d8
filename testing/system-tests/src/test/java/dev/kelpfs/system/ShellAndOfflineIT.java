package dev.kelpfs.system;

import static org.assertj.core.api.Assertions.assertThat;

import dev.kelpfs.testkit.Await;
import dev.kelpfs.testkit.Seed;
import dev.kelpfs.testkit.TestDirectories;
import dev.kelpfs.testkit.TestDirectory;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import tools.jackson.databind.JsonNode;

/** Tests the administration of one server: shell commands while it runs, and offline commands while it is stopped. */
@ExtendWith(TestDirectories.class)
class ShellAndOfflineIT {
    @Test
    void shellAndOfflineCommandsSeeStoredFiles(TestDirectory directory) throws Exception {
        byte[] kept = new Seed(1).bytes(30_000);
        try (HttpFiles http = new HttpFiles();
                WeedServer server = new WeedServer(directory, http).start()) {
            HttpFiles.Assignment place = http.assign(server.master());
            String volume = place.id().volume().toString();
            String url = place.url() + "/" + place.id();
            assertThat(http.postForm(url, "kept.bin", "application/octet-stream", kept)
                            .status())
                    .isEqualTo(201);

            ToolResult shell = ToolResult.run(
                    directory,
                    "cluster.check\ncollection.list -o=json\nlock; volume.mark -node=" + server.volume() + " -volumeId="
                            + volume + " -readonly; unlock; nonsense",
                    "shell",
                    "-master=" + server.master());
            assertThat(shell.code()).as(shell.err()).isEqualTo(1);
            assertThat(shell.err()).isEqualTo("unknown command: nonsense\n");
            assertThat(shell.out())
                    .contains("... ok round trip", "volume " + volume + " on " + server.volume() + " is now readonly");
            assertThat(http.delete(url).status())
                    .as("deleting from a read-only volume")
                    .isGreaterThanOrEqualTo(400);

            // The master learns this from the next heartbeat.
            JsonNode rows = Await.value(
                    "the volume is listed as read-only", Await.MAX_TIMEOUT, () -> readOnly(directory, server));
            assertThat(rows).hasSize(1);
            assertThat(rows.get(0).get("id").asString()).isEqualTo(volume);

            ToolResult busy = ToolResult.run(directory, "", "compact", "-dir=" + server.data(), "-volumeId=" + volume);
            assertThat(busy.code()).isEqualTo(1);
            assertThat(busy.err()).contains(".kelp-volume.lock", "stop the volume server");

            assertThat(server.process().stop(WeedServer.STOP_TIMEOUT)).isZero();
            ToolResult fixed =
                    ToolResult.run(directory, "", "fix", server.data().toString());
            assertThat(fixed.code()).as(fixed.err()).isZero();
            ToolResult compacted =
                    ToolResult.run(directory, "", "compact", "-dir=" + server.data(), "-volumeId=" + volume, "-commit");
            assertThat(compacted.code()).as(compacted.err()).isZero();
            ToolResult exported = ToolResult.run(
                    directory, "", "export", "-dir=" + server.data(), "-volumeId=" + volume, "-o=all.tar");
            assertThat(exported.code()).as(exported.err()).isZero();
            assertThat(Files.size(directory.resolve("all.tar"))).isGreaterThan(kept.length);
            try (Stream<Path> left = Files.list(server.data())) {
                assertThat(left.map(Path::toString)).noneMatch(name -> name.endsWith(".cpd") || name.endsWith(".tmp"));
            }

            server.start();
            assertThat(http.get(url).body()).isEqualTo(kept);
        }
    }

    private static Optional<JsonNode> readOnly(TestDirectory directory, WeedServer server) throws Exception {
        ToolResult listed =
                ToolResult.run(directory, "volume.list -o=json -readonly", "shell", "-master=" + server.master());
        assertThat(listed.code()).as(listed.err()).isZero();
        JsonNode rows = listed.json().at("/dataCenters/0/racks/0/nodes/0/disks/0/volumes");
        return Optional.of(rows).filter(found -> !found.isEmpty());
    }
}
