package dev.kelpfs.master.follower;

import static org.assertj.core.api.Assertions.assertThat;

import dev.kelpfs.core.ServerAddress;
import dev.kelpfs.core.Ticker;
import dev.kelpfs.core.tls.PeerHttpSettings;
import dev.kelpfs.http.Exchange;
import dev.kelpfs.http.HttpRuntime;
import dev.kelpfs.http.HttpServer;
import dev.kelpfs.http.HttpServerOptions;
import dev.kelpfs.http.Response;
import dev.kelpfs.http.Routes;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.time.InstantSource;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

/** Tests requests that a master receives between its election and the start of its term. */
class PendingLeadershipTest {
    @Test
    void waitsForTermAndHandlesRequestsLocally() throws Exception {
        PendingTerm term = new PendingTerm(true);
        assertThat(send(term)).isEqualTo("as the leader");
    }

    @Test
    void forwardsRequestsIfTermDoesNotStart() throws Exception {
        PendingTerm term = new PendingTerm(false);
        assertThat(send(term)).isEqualTo("by the leader");
    }

    private static String send(PendingTerm term) throws Exception {
        InetAddress loopback = InetAddress.getLoopbackAddress();
        HttpRuntime runtime = HttpRuntime.start(1, InstantSource.system(), Ticker.system());
        HttpServerOptions anyPort = HttpServerOptions.on(List.of(new InetSocketAddress(loopback, 0)));
        try (ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor();
                HttpServer leader = HttpServer.start(
                        runtime,
                        anyPort,
                        Routes.builder()
                                .fallback(exchange -> exchange.respond(Response.text(200, "by the leader")))
                                .build())) {
            ServerAddress address = ServerAddress.parse(loopback.getHostAddress() + ":" + leader.port());
            LeaderTracker leaderTracker = new LeaderTracker(new FollowerLog(address), () -> address, Ticker.system());
            LeaderWaitQueue waitQueue =
                    new LeaderWaitQueue(leaderTracker, FollowerLog.QUORUM_POSSIBLE, Ticker.system());
            LeaderResponseWaiter responseWaiter =
                    new LeaderResponseWaiter(leaderTracker, _ -> true, threads, Ticker.system());
            try (HttpForwarder forward = new HttpForwarder(
                            waitQueue, responseWaiter, term, address, threads, PeerHttpSettings.PLAIN);
                    HttpServer elected = HttpServer.start(
                            runtime,
                            anyPort,
                            Routes.builder().fallback(forward::forward).build());
                    HttpClient client = HttpClient.newHttpClient()) {
                URI uri = URI.create("http://" + loopback.getHostAddress() + ":" + elected.port() + "/dir/assign");
                CompletableFuture<HttpResponse<String>> response =
                        client.sendAsync(HttpRequest.newBuilder(uri).build(), HttpResponse.BodyHandlers.ofString());
                term.awaitWaiting();
                assertThat(response).isNotDone();
                term.end();
                return response.get(60, TimeUnit.SECONDS).body();
            }
        } finally {
            runtime.close();
        }
    }

    /** A pending term; the test controls whether and when it starts. */
    private static final class PendingTerm implements PendingLeadership {
        private final boolean succeeds;
        private final CountDownLatch waiting = new CountDownLatch(1);
        private final CountDownLatch finished = new CountDownLatch(1);

        PendingTerm(boolean succeeds) {
            this.succeeds = succeeds;
        }

        void awaitWaiting() throws InterruptedException {
            assertThat(waiting.await(60, TimeUnit.SECONDS))
                    .as("request is waiting")
                    .isTrue();
        }

        void end() {
            finished.countDown();
        }

        @Override
        public boolean isTermStarting() {
            return finished.getCount() > 0;
        }

        @Override
        public void await() throws InterruptedException {
            waiting.countDown();
            finished.await();
        }

        @Override
        public boolean tryRespond(Exchange exchange) {
            if (succeeds) exchange.respond(Response.text(200, "as the leader"));
            return succeeds;
        }
    }
}
