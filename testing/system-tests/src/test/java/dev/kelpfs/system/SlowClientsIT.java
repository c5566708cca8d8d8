package dev.kelpfs.system;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assumptions.assumeThat;

import dev.kelpfs.testkit.Await;
import dev.kelpfs.testkit.Seed;
import dev.kelpfs.testkit.TestDirectories;
import dev.kelpfs.testkit.TestDirectory;
import dev.kelpfs.testkit.net.PortPair;
import dev.kelpfs.testkit.net.SlowClientBehavior;
import dev.kelpfs.testkit.net.SlowClients;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Arrays;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Checks that five thousand very slow clients do not delay others, and that memory use stays bounded. */
@Tag("heavy")
@ExtendWith(TestDirectories.class)
class SlowClientsIT {
    private static final int CLIENTS = 5000;
    private static final Duration TIMEOUT = Duration.ofSeconds(60);
    private static final long MIB = 1 << 20;
    /** Below the memory limit of the servers in these tests. */
    private static final long MAX_RESIDENT_BYTES = 1400 * MIB;

    private static final long MAX_BUFFER_BYTES = 480 * MIB;
    private static final long MAX_HEAP_BYTES = 400 * MIB;
    private static final int ROUNDS = 2;
    private static final byte[] SMALL = new Seed(4).bytes(4_000);
    private static final byte[] MEDIUM = new Seed(5).bytes(100_000);

    @ParameterizedTest
    @EnumSource(SlowClientBehavior.class)
    void slowClientsDoNotDelayOthers(SlowClientBehavior behavior, TestDirectory directory) throws Exception {
        assumeThat(openFiles()).as("open file limit (ulimit -Hn)").isGreaterThan(2 * CLIENTS);
        try (PortPair metrics = PortPair.reserve();
                HttpFiles http = new HttpFiles(TIMEOUT);
                WeedServer server = new WeedServer(directory, http, "-metricsPort=" + metrics.http()).start()) {
            String volume = server.volume();
            String stored = http.assign(server.master()).id().toString();
            String large = http.assign(server.master()).id().toString();
            String compressed = http.assign(server.master()).id().toString();
            String free = Await.value(
                            "places", TIMEOUT, () -> http.tryAssign(server.master(), "?count=" + (CLIENTS + 1)))
                    .id()
                    .toString();
            assertThat(http.post(volume + "/" + stored, "image/png", MEDIUM).status())
                    .isEqualTo(201);
            assertThat(http.post(volume + "/" + large, "image/png", new Seed(6).bytes(5_000_000))
                            .status())
                    .isEqualTo(201);
            byte[] words = "the same words again and again ".repeat(100_000).getBytes(StandardCharsets.US_ASCII);
            assertThat(http.post(volume + "/" + compressed, "text/plain", words).status())
                    .isEqualTo(201);

            String[] address = volume.split(":");
            InetSocketAddress at = new InetSocketAddress(address[0], Integer.parseInt(address[1]));
            try (SlowClients slow =
                    SlowClients.open(at, CLIENTS, behavior.opening(stored, large, compressed, free), 'x')) {
                Await.until("all slow clients are connected", TIMEOUT, () -> slow.started() + slow.ended() >= CLIENTS);
                for (int i = 0; i < ROUNDS; i++) {
                    FullResponse read = http.get(volume + "/" + stored);
                    assertThat(read.status()).isEqualTo(200);
                    assertThat(read.body()).isEqualTo(MEDIUM);
                    String place = http.assign(server.master()).id().toString();
                    assertThat(http.post(volume + "/" + place, "image/png", SMALL)
                                    .status())
                            .isEqualTo(201);
                    assertThat(http.get(volume + "/" + place).body()).isEqualTo(SMALL);
                    // Uploads share a memory budget with the slow clients, and get 503 when it is exhausted.
                    assertThat(http.post(volume + "/" + place, "image/png", Arrays.copyOf(MEDIUM, 50_000))
                                    .status())
                            .isIn(201, 503);
                    assertThat(http.post(volume + "/" + place, "image/png", MEDIUM)
                                    .status())
                            .isIn(201, 503);
                    assertMemoryIsBounded(behavior, http, server, metrics);
                }
            }
            assertThat(http.get(volume + "/" + stored).body()).isEqualTo(MEDIUM);
        }
    }

    private static long openFiles() throws IOException {
        Process process = new ProcessBuilder("sh", "-c", "ulimit -Hn").start();
        String limit = new String(process.getInputStream().readAllBytes(), StandardCharsets.US_ASCII).strip();
        return limit.equals("unlimited") ? Long.MAX_VALUE : Long.parseLong(limit);
    }

    private static void assertMemoryIsBounded(
            SlowClientBehavior behavior, HttpFiles http, WeedServer server, PortPair metrics)
            throws IOException, InterruptedException {
        String exposition = http.get("127.0.0.1:" + metrics.http() + "/metrics").text();
        long buffers = value(exposition, "kelp_http_buffer_bytes ");
        long heap = value(exposition, "jvm_memory_used_bytes{area=\"heap\"} ");
        long resident = server.process().status().residentBytes();
        String now = behavior + ": buffers " + buffers / MIB + " MiB, heap " + heap / MIB + " MiB, resident "
                + resident / MIB + " MiB";
        assertThat(buffers).as(now).isLessThan(MAX_BUFFER_BYTES);
        assertThat(heap).as(now).isLessThan(MAX_HEAP_BYTES);
        assertThat(resident).as(now).isLessThan(MAX_RESIDENT_BYTES);
    }

    private static long value(String exposition, String name) {
        Matcher found = Pattern.compile("^" + Pattern.quote(name) + "(\\S+)$", Pattern.MULTILINE)
                .matcher(exposition);
        assertThat(found.find()).as(name).isTrue();
        return (long) Double.parseDouble(found.group(1));
    }
}
