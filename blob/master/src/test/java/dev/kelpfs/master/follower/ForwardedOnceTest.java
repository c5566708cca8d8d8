package dev.kelpfs.master.follower;

import static org.assertj.core.api.Assertions.assertThat;

import dev.kelpfs.core.ServerAddress;
import dev.kelpfs.core.Ticker;
import dev.kelpfs.core.tls.PeerHttpSettings;
import dev.kelpfs.http.HttpRuntime;
import dev.kelpfs.http.HttpServer;
import dev.kelpfs.http.HttpServerOptions;
import dev.kelpfs.http.Routes;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.InstantSource;
import java.util.List;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.BiConsumer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class ForwardedOnceTest {
    /** Timeout for waiting on probes, so that the test fails instead of hanging. */
    private static final long MAX_NANOS = TimeUnit.SECONDS.toNanos(20);

    private final AtomicInteger requestsReceived = new AtomicInteger();
    /** Number of probes that the first leader will still respond to. */
    private final AtomicInteger probeResponses = new AtomicInteger();

    /** A ticker whose sleeps return immediately. */
    private static final class InstantTicker implements Ticker {
        @Override
        public long nanos() {
            return System.nanoTime();
        }

        @Override
        public void sleep(Duration time) {}
    }

    /** Accepts each request and closes the connection without responding. */
    private void crashDuringRequest(ServerSocket leader) {
        while (true) {
            try (Socket connection = leader.accept()) {
                if (connection.getInputStream().read() >= 0) requestsReceived.incrementAndGet();
            } catch (IOException e) {
                if (leader.isClosed()) return;
            }
        }
    }

    /** Accepts a request and stalls while another master becomes the leader. */
    private void stallDuringRequest(ServerSocket leader, FollowerLog log, ServerAddress next) {
        try (Socket connection = leader.accept()) {
            if (connection.getInputStream().read() >= 0) requestsReceived.incrementAndGet();
            log.follow(next);
            while (connection.getInputStream().read() >= 0) {}
        } catch (IOException e) {
            // The test has finished.
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"/vol/grow?count=1", "/col/delete?collection=a"})
    void sendsNonIdempotentRequestsOnce(String request) throws Exception {
        HttpResponse<String> response = sendViaFollower(request, (leader, _) -> crashDuringRequest(leader));
        assertThat(response.statusCode()).as(response.body()).isEqualTo(502);
        assertThat(response.body()).contains("the outcome of the request is unknown");
        assertThat(requestsReceived).hasValue(1);
    }

    /** Without cancellation, the follower would wait for the response until the timeout. */
    @ParameterizedTest
    @ValueSource(strings = {"/vol/vacuum", "/col/delete?collection=a"})
    void cancelsRequestsToPausedLeader(String request) throws Exception {
        HttpResponse<String> response = sendViaFollower(
                request, (leader, log) -> stallDuringRequest(leader, log, ServerAddress.parse("127.0.0.1:1")));
        assertThat(response.statusCode()).as(response.body()).isEqualTo(502);
        assertThat(response.body()).contains("is no longer the leader", "the outcome of the request is unknown");
        assertThat(requestsReceived).hasValue(1);
    }

    /** The old leader has only transferred leadership, and an upload can take a long time. */
    @Test
    void letsResponsiveFormerLeaderFinishRequest() throws Exception {
        probeResponses.set(Integer.MAX_VALUE);
        HttpResponse<String> response =
                sendViaFollower("/vol/grow?count=1", (leader, log) -> transferLeadershipDuringRequest(leader, log));
        assertThat(response.statusCode()).as(response.body()).isEqualTo(200);
        assertThat(response.body()).isEqualTo("done");
    }

    /** The leader stops in the middle of its response. Clients must not see this as an internal error. */
    @Test
    void retriesAfterTruncatedResponse() throws Exception {
        HttpResponse<String> response = sendViaFollower("/dir/assign", (leader, _) -> {
            respond(leader, "Content-Length: 100\r\n\r\n{\"fid\":");
            respond(leader, "Content-Length: 4\r\n\r\ndone");
        });
        assertThat(response.statusCode()).as(response.body()).isEqualTo(200);
        assertThat(response.body()).isEqualTo("done");
    }

    private static void respond(ServerSocket leader, String rest) {
        try (Socket connection = leader.accept()) {
            BufferedReader request =
                    new BufferedReader(new InputStreamReader(connection.getInputStream(), StandardCharsets.US_ASCII));
            while (!request.readLine().isEmpty()) {}
            connection.getOutputStream().write(("HTTP/1.1 200 OK\r\n" + rest).getBytes(StandardCharsets.US_ASCII));
        } catch (IOException e) {
            // The test has finished.
        }
    }

    /** Accepts a request, transfers leadership, and responds after a few probes. */
    private void transferLeadershipDuringRequest(ServerSocket leader, FollowerLog log) {
        try (Socket connection = leader.accept()) {
            if (connection.getInputStream().read() >= 0) requestsReceived.incrementAndGet();
            log.follow(ServerAddress.parse("127.0.0.1:1"));
            long since = System.nanoTime();
            while (probeResponses.get() > Integer.MAX_VALUE - 3 && System.nanoTime() - since < MAX_NANOS)
                Thread.onSpinWait();
            connection
                    .getOutputStream()
                    .write("HTTP/1.1 200 OK\r\nContent-Length: 4\r\n\r\ndone".getBytes(StandardCharsets.US_ASCII));
        } catch (IOException e) {
            // The test has finished.
        }
    }

    private HttpResponse<String> sendViaFollower(String request, BiConsumer<ServerSocket, FollowerLog> leaderBehavior)
            throws Exception {
        InetAddress loopback = InetAddress.getLoopbackAddress();
        HttpRuntime runtime = HttpRuntime.start(1, InstantSource.system(), Ticker.system());
        try (ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor();
                ServerSocket leader = new ServerSocket(0, 50, loopback)) {
            ServerAddress address = ServerAddress.parse(loopback.getHostAddress() + ":" + leader.getLocalPort());
            FollowerLog log = new FollowerLog(address);
            threads.execute(() -> leaderBehavior.accept(leader, log));
            LeaderTracker leaderTracker = new LeaderTracker(log, () -> address, Ticker.system());
            LeaderWaitQueue waitQueue =
                    new LeaderWaitQueue(leaderTracker, FollowerLog.QUORUM_POSSIBLE, Ticker.system());
            LeaderResponseWaiter responseWaiter = new LeaderResponseWaiter(
                    leaderTracker, _ -> probeResponses.getAndDecrement() > 0, threads, new InstantTicker());
            try (HttpForwarder forward = new HttpForwarder(
                            waitQueue,
                            responseWaiter,
                            FollowerLog.NEVER_ELECTED,
                            address,
                            threads,
                            PeerHttpSettings.PLAIN);
                    HttpServer follower = HttpServer.start(
                            runtime,
                            HttpServerOptions.on(List.of(new InetSocketAddress(loopback, 0))),
                            Routes.builder().fallback(forward::forward).build());
                    HttpClient client = HttpClient.newHttpClient()) {
                URI uri = URI.create("http://" + loopback.getHostAddress() + ":" + follower.port() + request);
                return client.send(HttpRequest.newBuilder(uri).build(), HttpResponse.BodyHandlers.ofString());
            }
        } finally {
            runtime.close();
        }
    }
}
