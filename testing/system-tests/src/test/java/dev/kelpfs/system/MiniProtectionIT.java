package dev.kelpfs.system;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.kelpfs.testkit.TestDirectories;
import dev.kelpfs.testkit.TestDirectory;
import dev.kelpfs.testkit.net.PortPair;
import dev.kelpfs.testkit.process.ManagedProcess;
import dev.kelpfs.testkit.process.ProcessPlan;
import java.nio.file.Files;
import java.util.List;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/** Checks that no port of {@code weed mini} gives access to buckets once the user has configured an access key. */
@ExtendWith(TestDirectories.class)
class MiniProtectionIT {
    private static final String KEYS = "KELP_LOCAL_KEY_DIR";

    @Test
    void secondKeyProtectsEveryPortWhileLocalToolsKeepWorking(TestDirectory directory) throws Exception {
        try (HttpFiles http = new HttpFiles();
                PortPair master = PortPair.reserve();
                PortPair volume = PortPair.reserve();
                PortPair filer = PortPair.reserve();
                PortPair s3 = PortPair.reserve();
                PortPair webdav = PortPair.reserve();
                ManagedProcess mini = ManagedProcess.start(WeedLauncher.plan(
                                "mini",
                                directory.path(),
                                List.of(
                                        "mini",
                                        "-dir=data",
                                        "-ip=127.0.0.1",
                                        "-bucket=photos",
                                        "-admin.ui=false",
                                        "-master.port=" + master.http(),
                                        "-volume.port=" + volume.http(),
                                        "-filer.port=" + filer.http(),
                                        "-s3.port=" + s3.http(),
                                        "-webdav.port=" + webdav.http()))
                        .withEnvironment(KEYS, directory.resolve("keys").toString()))) {
            mini.awaitLine(Pattern.compile("OPEN to all users"), WeedServer.START_TIMEOUT);
            String file = url(filer, "/buckets/photos/a.txt");
            // Large enough to be stored on the volume server.
            byte[] content = ("rain at noon\n" + "x".repeat(100_000)).getBytes(UTF_8);
            assertThat(http.postForm(file, "a.txt", "text/plain", content).status())
                    .isEqualTo(201);
            assertThat(http.get(file).status()).isEqualTo(200);

            assertThat(shell(directory, master, "keys", "s3.accesskey.create -user=admin", 0))
                    .containsIgnoringCase("secret");
            mini.awaitUntil(
                    "the filer requires a token",
                    WeedServer.START_TIMEOUT,
                    () -> http.get(file).status() == 401);
            for (String url : List.of(
                    url(master, "/col/delete?collection=photos"),
                    url(master, "/dir/assign"),
                    url(master, "/dir/lookup?fileId=1,0101020304&read=yes"),
                    url(volume, "/1,0101020304"),
                    url(webdav, "/buckets/photos/a.txt"),
                    url(s3, "/photos/a.txt")))
                mini.awaitUntil(
                        url + " is denied",
                        WeedServer.START_TIMEOUT,
                        () -> List.of(401, 403).contains(http.get(url).status()));
            assertThat(http.delete(file).status()).isEqualTo(401);

            assertThat(shell(directory, master, "keys", "fs.cat /buckets/photos/a.txt", 0))
                    .contains("rain at noon");
            assertThat(shell(directory, master, "other-user", "fs.cat /buckets/photos/a.txt", 1))
                    .doesNotContain("rain at noon");
        }
    }

    private static String url(PortPair ports, String path) {
        return "127.0.0.1:" + ports.http() + path;
    }

    private static String shell(TestDirectory directory, PortPair master, String keys, String command, int exitCode)
            throws Exception {
        ProcessPlan weed = WeedLauncher.plan(
                        "shell", directory.path(), List.of("shell", "-master=127.0.0.1:" + master.http()))
                .withEnvironment(KEYS, directory.resolve(keys).toString());
        ProcessPlan plan = new ProcessPlan(
                        weed.name(),
                        List.of("sh", "-c", "echo '" + command + "' | \"$@\"", "sh"),
                        weed.environment(),
                        weed.directory(),
                        Files.createTempFile(directory.path(), "shell", ".log"))
                .withArguments(weed.command().toArray(String[]::new));
        try (ManagedProcess shell = ManagedProcess.start(plan)) {
            assertThat(shell.awaitExit(WeedServer.START_TIMEOUT))
                    .as(shell.log().tail())
                    .isEqualTo(exitCode);
            return Files.readString(plan.log());
        }
    }
}
