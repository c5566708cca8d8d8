package dev.kelpfs.system;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.kelpfs.testkit.Await;
import dev.kelpfs.testkit.TestDirectories;
import dev.kelpfs.testkit.TestDirectory;
import dev.kelpfs.testkit.net.PortPair;
import dev.kelpfs.testkit.process.ManagedProcess;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/**
 * Runs the three commands from the documentation, with different ports, on hosts where {@code localhost} resolves only
 * to {@code ::1}, or to both addresses in different orders.
 */
@ExtendWith(TestDirectories.class)
class LocalhostIT {
    private static final String LOOPBACK = "[::1]:";
    private static final String IPV6_ONLY = "::1 localhost\n";
    private static final String IPV6_FIRST = "::1 localhost\n127.0.0.1 localhost\n";
    private static final String IPV6_LAST = "127.0.0.1 localhost\n::1 localhost\n";

    private TestDirectory directory;

    @BeforeEach
    void setUp(TestDirectory fresh) {
        directory = fresh;
    }

    @Test
    void formsClusterWithoutIpv4() throws Exception {
        assertFormsCluster(List.of(IPV6_ONLY, IPV6_ONLY, IPV6_ONLY));
    }

    @Test
    void formsClusterWithDualStack() throws Exception {
        assertFormsCluster(List.of(IPV6_FIRST, IPV6_LAST, IPV6_FIRST));
    }

    private void assertFormsCluster(List<String> hostsFiles) throws Exception {
        assumeTrue(hasIpv6Loopback(), "this machine has no IPv6 loopback address");
        List<PortPair> masters = Stream.generate(PortPair::reserve).limit(3).toList();
        List<PortPair> volumes = Stream.generate(PortPair::reserve).limit(3).toList();
        String peers =
                masters.stream().map(ports -> "localhost:" + ports.http()).collect(Collectors.joining(","));
        List<ManagedProcess> processes = new ArrayList<>();
        try (HttpFiles http = new HttpFiles()) {
            for (int i = 0; i < masters.size(); i++) {
                Path hosts = Files.writeString(directory.resolve("hosts" + i), hostsFiles.get(i));
                processes.add(ManagedProcess.start(WeedLauncher.plan(
                                "server" + i,
                                directory.path(),
                                List.of(
                                        "server",
                                        "-master.ip=localhost",
                                        "-master.port=" + masters.get(i).http(),
                                        "-dir=./" + i,
                                        "-volume.port=" + volumes.get(i).http(),
                                        "-master.peers=" + peers))
                        .withEnvironment(
                                "KELP_JAVA_OPTS",
                                "-Djava.net.preferIPv6Addresses=system -Djdk.net.hosts.file=" + hosts)));
            }
            for (PortPair ports : masters) {
                String master = LOOPBACK + ports.http();
                Await.until(master + " knows the leader and all servers", MasterCluster.TIMEOUT, () -> {
                    String page = http.get(master + "/").text();
                    return volumes.stream().allMatch(server -> page.contains("localhost:" + server.http()));
                });
                HttpFiles.Assignment place = http.assign(master);
                assertThat(place.url()).startsWith("localhost:");
                byte[] content = ("written through " + master).getBytes(StandardCharsets.UTF_8);
                String file = place.url().replace("localhost:", LOOPBACK) + "/" + place.id();
                assertThat(http.post(file, "text/plain", content).status()).isEqualTo(201);
                assertThat(http.get(file).body()).isEqualTo(content);
                for (PortPair any : masters) {
                    // The leader may change during startup, so lookups can fail briefly.
                    String lookup = LOOPBACK + any.http() + "/dir/lookup?volumeId="
                            + place.id().volume();
                    Await.until(
                            lookup + " returns " + place.url(),
                            MasterCluster.TIMEOUT,
                            () -> http.get(lookup).text().contains(place.url()));
                }
            }
        } finally {
            processes.forEach(ManagedProcess::close);
            masters.forEach(PortPair::close);
            volumes.forEach(PortPair::close);
        }
    }

    private static boolean hasIpv6Loopback() {
        try (ServerSocket probe = new ServerSocket()) {
            probe.bind(new InetSocketAddress("::1", 0));
            return true;
        } catch (IOException e) {
            return false;
        }
    }
}
