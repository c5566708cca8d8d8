package dev.kelpfs.cli.client;

import static org.assertj.core.api.Assertions.assertThat;

import dev.kelpfs.filer.cluster.ClusterBuilder;
import dev.kelpfs.testkit.Await;
import dev.kelpfs.testkit.TestDirectories;
import dev.kelpfs.testkit.TestDirectory;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.file.Files;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/** Tests that a volume server without a slot limit accepts new collections while it has space. */
@ExtendWith(TestDirectories.class)
class ManyCollectionsIT {
    @Test
    void assignsToEveryNewCollection(TestDirectory directory) throws Exception {
        try (InProcessCluster cluster = new InProcessCluster(directory);
                HttpClient http = HttpClient.newHttpClient()) {
            cluster.add(ClusterBuilder.volumeServer(
                    Files.createDirectory(directory.resolve("data")), config -> config.withMaxVolumes(0)));
            Await.until(
                    "the server is connected",
                    Await.MAX_TIMEOUT,
                    () -> cluster.shell("volume.list").out().contains("DataNode"));
            for (int i = 0; i < 40; i++) {
                URI assign = URI.create("http://" + cluster.master() + "/dir/assign?collection=bucket" + i);
                HttpResponse<String> response =
                        http.send(HttpRequest.newBuilder(assign).build(), BodyHandlers.ofString());
                assertThat(response.statusCode()).as(response.body()).isEqualTo(200);
            }
        }
    }
}
