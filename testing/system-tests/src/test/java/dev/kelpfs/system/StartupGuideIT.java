package dev.kelpfs.system;

import static org.assertj.core.api.Assertions.assertThat;

import dev.kelpfs.testkit.TestDirectories;
import dev.kelpfs.testkit.TestDirectory;
import dev.kelpfs.testkit.net.PortPair;
import dev.kelpfs.testkit.process.ManagedProcess;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/** Starts the servers from {@code docs/startup.md} using the command lines of its systemd units. */
@ExtendWith(TestDirectories.class)
class StartupGuideIT {
    private static final Path PAGE =
            Path.of("").toAbsolutePath().getParent().getParent().resolve("docs/startup.md");
    private static final Pattern COMMAND = Pattern.compile("(?m)^ExecStart=/opt/kelp/weed (.*)$");
    /** Matches the values that this test overrides: ports and the data directory. */
    private static final Pattern CHANGED = Pattern.compile("9333|8080|8888|/var/lib/kelp");

    @Test
    void unitsStartWorkingCluster(TestDirectory directory) throws Exception {
        List<String> lines = COMMAND.matcher(Files.readString(PAGE))
                .results()
                .map((MatchResult line) -> line.group(1))
                .toList();
        assertThat(lines).extracting(line -> line.split(" ")[0]).containsExactly("master", "volume", "filer");
        Deque<ManagedProcess> servers = new ArrayDeque<>();
        try (HttpFiles files = new HttpFiles();
                HttpClient http = HttpClient.newHttpClient();
                PortPair master = PortPair.reserve();
                PortPair volume = PortPair.reserve();
                PortPair filer = PortPair.reserve()) {
            Map<String, String> changed = Map.of(
                    "9333",
                    Integer.toString(master.http()),
                    "8080",
                    Integer.toString(volume.http()),
                    "8888",
                    Integer.toString(filer.http()),
                    "/var/lib/kelp",
                    directory.path().toString());
            for (String line : lines) {
                // Replace everything in one pass, because a free port such as 18080 may contain another match.
                String here = CHANGED.matcher(line).replaceAll(found -> changed.get(found.group()));
                String name = line.split(" ")[0];
                // The unit's StateDirectory.
                Files.createDirectories(
                        directory.resolve(name.equals("volume") ? "volumes" : name.equals("filer") ? "names" : name));
                servers.push(ManagedProcess.start(WeedLauncher.plan(name, directory.path(), List.of(here.split(" ")))));
            }
            String address = "localhost:" + filer.http();
            servers.element()
                    .awaitUntil(
                            "the filer is healthy",
                            WeedServer.START_TIMEOUT,
                            () -> files.get(address + "/healthz").status() == 200);
            URI file = URI.create("http://" + address + "/started/by/units");
            HttpRequest put = HttpRequest.newBuilder(file)
                    .PUT(BodyPublishers.ofString("hello"))
                    .build();
            servers.element()
                    .awaitUntil(
                            "a file is stored",
                            WeedServer.START_TIMEOUT,
                            () -> http.send(put, BodyHandlers.discarding()).statusCode() == 201);
            assertThat(http.send(HttpRequest.newBuilder(file).build(), BodyHandlers.ofString())
                            .body())
                    .isEqualTo("hello");
        } finally {
            servers.forEach(ManagedProcess::close);
        }
    }
}
