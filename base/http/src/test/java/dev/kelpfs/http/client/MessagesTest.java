package dev.kelpfs.http.client;

import static org.assertj.core.api.Assertions.assertThat;

import dev.kelpfs.core.Ticker;
import dev.kelpfs.core.tls.PeerHttpSettings;
import dev.kelpfs.http.HttpRuntime;
import dev.kelpfs.http.HttpServer;
import dev.kelpfs.http.HttpServerOptions;
import dev.kelpfs.http.HttpTimeouts;
import dev.kelpfs.http.MessageChannel;
import dev.kelpfs.http.MessageHandler;
import dev.kelpfs.http.Response;
import dev.kelpfs.http.Routes;
import dev.kelpfs.testkit.Await;
import dev.kelpfs.testkit.Seed;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufUtil;
import io.netty.buffer.Unpooled;
import io.netty.channel.EventLoop;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** Tests sending short messages to healthy and faulty peers. */
class MessagesTest {
    private static final Duration LIMIT = Await.MAX_TIMEOUT;
    private static final String PROTOCOL = "test-1";

    private final HttpRuntime runtime = HttpRuntime.start(2, InstantSource.system(), Ticker.system());
    private final PeerClient client = new PeerClient(runtime, Ticker.system(), PROTOCOL, PeerHttpSettings.PLAIN);
    private final EventLoop loop = (EventLoop) runtime.loops().iterator().next();

    @AfterEach
    void stop() {
        client.close();
        runtime.close();
    }

    private HttpServer server(MessageHandler handler) throws IOException {
        return HttpServer.start(
                runtime,
                HttpServerOptions.on(List.of(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0)))
                        .withTimeouts(HttpTimeouts.defaults().withDrain(Duration.ofSeconds(30))),
                Routes.builder()
                        .fallback(exchange -> exchange.upgradeToMessages(PROTOCOL, handler))
                        .build());
    }

    private static void echo(ByteBuf content, MessageHandler.Sender sender) {
        byte[] bytes = ByteBufUtil.getBytes(content);
        sender.respond(out -> out.writeBytes(bytes));
    }

    /** The outcome of a message: the response or the failure reason. */
    private static final class Outcome extends CompletableFuture<String> implements PeerResponseCallback {
        @Override
        public void responded(ByteBuf content) {
            complete(content.toString(StandardCharsets.UTF_8));
        }

        @Override
        public void failed(PeerFailure kind, String reason) {
            complete(kind + " " + reason);
        }

        String text() throws Exception {
            return get(LIMIT.toSeconds(), TimeUnit.SECONDS);
        }
    }

    private static void text(String text, ByteBuf out) {
        out.writeCharSequence(text, StandardCharsets.UTF_8);
    }

    private boolean trySend(int port, String message, Duration timeout, PeerResponseCallback then) throws Exception {
        return loop.submit(() -> client.sendMessage("127.0.0.1:" + port, out -> text(message, out), timeout, then))
                .get();
    }

    /** Sends a message as soon as the peer has agreed to accept messages. */
    private Outcome sendEventually(int port, String message, Duration timeout) throws Exception {
        Outcome outcome = new Outcome();
        Await.until("the peer accepts messages", LIMIT, () -> trySend(port, message, timeout, outcome));
        return outcome;
    }

    @Test
    void matchesConcurrentResponsesToMessages() throws Exception {
        Seed seed = new Seed(11);
        byte[] filler = seed.bytes(1000);
        try (HttpServer server = server(MessagesTest::echo)) {
            String peer = "127.0.0.1:" + server.port();
            assertThat(sendEventually(server.port(), "first", LIMIT).text()).isEqualTo("first");
            for (int round = 0; round < 5; round++) {
                List<CompletableFuture<Boolean>> right = new ArrayList<>();
                loop.submit(() -> {
                            for (int i = 0; i < 1000; i++) {
                                ByteBuf message = Unpooled.buffer().writeInt(i).writeBytes(filler, 0, i);
                                CompletableFuture<Boolean> outcome = new CompletableFuture<>();
                                right.add(outcome);
                                boolean sent = client.sendMessage(
                                        peer,
                                        out -> out.writeBytes(message.duplicate()),
                                        LIMIT,
                                        new PeerResponseCallback() {
                                            @Override
                                            public void responded(ByteBuf content) {
                                                outcome.complete(content.equals(message));
                                            }

                                            @Override
                                            public void failed(PeerFailure kind, String reason) {
                                                outcome.complete(false);
                                            }
                                        });
                                if (!sent) outcome.complete(false);
                            }
                        })
                        .get();
                for (CompletableFuture<Boolean> one : right)
                    assertThat(one.get(60, TimeUnit.SECONDS)).isTrue();
            }
        }
    }

    @Test
    void slowResponseDoesNotBlockOthersAndDrainsOnClose() throws Exception {
        CompletableFuture<Void> gate = new CompletableFuture<>();
        HttpServer server = server((content, sender) -> {
            if (content.toString(StandardCharsets.UTF_8).equals("slow"))
                sender.offload(() -> {
                    gate.join();
                    sender.respond(out -> text("at last", out));
                });
            else echo(content, sender);
        });
        Outcome slow = sendEventually(server.port(), "slow", LIMIT);
        assertThat(sendEventually(server.port(), "quick", LIMIT).text()).isEqualTo("quick");
        assertThat(slow).isNotDone();
        Thread closing = Thread.ofVirtual().start(server::close);
        gate.complete(null);
        assertThat(slow.text()).isEqualTo("at last");
        assertThat(closing.join(LIMIT)).isTrue();
        assertThat(trySend(server.port(), "late", LIMIT, new Outcome())).isFalse();
    }

    @Test
    void limitsInFlightMessages() throws Exception {
        List<MessageHandler.Sender> senders = Collections.synchronizedList(new ArrayList<>());
        try (HttpServer server = server((_, sender) -> senders.add(sender))) {
            List<Outcome> all = new ArrayList<>(List.of(sendEventually(server.port(), "x", LIMIT)));
            for (Outcome next = new Outcome(); trySend(server.port(), "x", LIMIT, next); next = new Outcome())
                all.add(next);
            assertThat(all).hasSize(1024);
            Await.until("all messages arrive", LIMIT, () -> senders.size() == all.size());
            for (MessageHandler.Sender sender : senders) sender.respond(out -> text("y", out));
            for (Outcome one : all) assertThat(one.text()).isEqualTo("y");
            assertThat(trySend(server.port(), "x", LIMIT, new Outcome()))
                    .as("there is capacity again")
                    .isTrue();
            Await.until("the message arrives", LIMIT, () -> senders.size() == all.size() + 1);
            senders.getLast().respond(out -> text("y", out));
        }
    }

    @Test
    void limitsInFlightBytes() throws Exception {
        Queue<MessageHandler.Sender> senders = new ConcurrentLinkedQueue<>();
        String large = "x".repeat(256 << 10);
        try (HttpServer server = server((_, sender) -> senders.add(sender))) {
            List<Outcome> all = new ArrayList<>(List.of(sendEventually(server.port(), large, LIMIT)));
            // Far more messages than the buffers hold.
            for (int i = 0; i < 5000; i++) {
                Outcome next = new Outcome();
                if (trySend(server.port(), large, LIMIT, next)) all.add(next);
            }
            assertThat(senders).as("4 MiB, plus the rest of the last read").hasSizeLessThanOrEqualTo(40);
            Await.until("all messages get a response", LIMIT, () -> {
                for (MessageHandler.Sender sender = senders.poll(); sender != null; sender = senders.poll()) {
                    sender.respond(out -> text("y", out));
                }
                return all.stream().allMatch(Outcome::isDone);
            });
            for (Outcome one : all) assertThat(one.text()).isEqualTo("y");
        }
    }

    @Test
    void probesUnsupportedServerOnce() throws Exception {
        AtomicInteger requests = new AtomicInteger();
        try (HttpServer server = HttpServer.start(
                runtime,
                HttpServerOptions.on(List.of(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0))),
                Routes.builder()
                        .fallback(exchange -> {
                            requests.incrementAndGet();
                            exchange.respond(Response.of(200).body("what?"));
                        })
                        .build())) {
            Await.until(
                    "the server receives the upgrade request",
                    LIMIT,
                    () -> trySend(server.port(), "x", LIMIT, new Outcome()) || requests.get() > 0);
            for (int i = 0; i < 100; i++)
                assertThat(trySend(server.port(), "x", LIMIT, new Outcome())).isFalse();
            assertThat(requests).hasValue(1);
        }
    }

    /** A peer that accepts the upgrade and then follows the test's script. */
    private interface Peer {
        void serve(DataInputStream in, DataOutputStream out) throws IOException;
    }

    private static void serve(ServerSocket listener, Peer peer) {
        Thread.ofVirtual().start(() -> {
            while (true) {
                try (Socket socket = listener.accept()) {
                    DataInputStream in = new DataInputStream(socket.getInputStream());
                    DataOutputStream out = new DataOutputStream(socket.getOutputStream());
                    for (int last = 0; last != ('\r' << 24 | '\n' << 16 | '\r' << 8 | '\n'); )
                        last = last << 8 | in.readUnsignedByte();
                    out.write(("HTTP/1.1 101 Switching Protocols\r\nConnection: Upgrade\r\nUpgrade: " + PROTOCOL
                                    + "\r\n\r\n")
                            .getBytes(StandardCharsets.US_ASCII));
                    peer.serve(in, out);
                } catch (IOException e) {
                    if (listener.isClosed()) return;
                }
            }
        });
    }

    @Test
    void reconnectsAfterMidResponseClose() throws Exception {
        AtomicInteger connections = new AtomicInteger();
        try (ServerSocket listener = new ServerSocket(0, 10, InetAddress.getLoopbackAddress())) {
            serve(listener, (in, out) -> {
                boolean first = connections.getAndIncrement() == 0;
                byte[] content = new byte[in.readInt() - 4];
                int id = in.readInt();
                in.readFully(content);
                // The first connection closes midway through the response.
                out.writeInt(4 + content.length);
                out.writeInt(id);
                out.write(content, 0, first ? 1 : content.length);
                if (!first) in.read();
            });
            int port = listener.getLocalPort();
            assertThat(sendEventually(port, "abc", LIMIT).text())
                    .startsWith("BROKEN 127.0.0.1:" + port)
                    .contains("closed");
            assertThat(sendEventually(port, "abc", LIMIT).text()).isEqualTo("abc");
        }
    }

    @Test
    void toleratesGarbageAndUnknownResponseIds() throws Exception {
        try (ServerSocket listener = new ServerSocket(0, 10, InetAddress.getLoopbackAddress())) {
            serve(listener, (in, out) -> {
                int bytes = in.readInt();
                int id = in.readInt();
                in.skipNBytes(bytes - 4);
                out.writeInt(5);
                out.writeInt(id + 77);
                out.write('?');
                out.writeInt(5);
                out.writeInt(id);
                out.write('!');
                in.readInt();
                out.write("HTTP/1.1 400 Bad Request\r\n\r\n".getBytes(StandardCharsets.US_ASCII));
                in.readAllBytes();
            });
            int port = listener.getLocalPort();
            assertThat(sendEventually(port, "abc", LIMIT).text()).isEqualTo("!");
            assertThat(sendEventually(port, "abc", LIMIT).text()).startsWith("BROKEN");
        }
    }

    @Test
    void stopsUsingUnresponsivePeer() throws Exception {
        try (ServerSocket listener = new ServerSocket(0, 10, InetAddress.getLoopbackAddress())) {
            serve(listener, (in, _) -> in.readAllBytes());
            int port = listener.getLocalPort();
            Outcome longTimeout = sendEventually(port, "a", LIMIT);
            Outcome shortTimeout = sendEventually(port, "b", Duration.ofMillis(100));
            assertThat(shortTimeout.text()).isEqualTo("TIMEOUT 127.0.0.1:" + port + " did not respond within 0.1 s");
            assertThat(trySend(port, "c", LIMIT, new Outcome())).isFalse();
            assertThat(longTimeout).isNotDone();
            client.close();
            assertThat(longTimeout.text()).startsWith("BROKEN");
        }
    }

    @Test
    void closesOnlyClientThatSendsGarbage() throws Exception {
        try (HttpServer server = server(MessagesTest::echo)) {
            for (int length : new int[] {-1, 3, MessageChannel.MAX_BYTES + 5, Integer.MAX_VALUE}) {
                try (Socket socket = new Socket(InetAddress.getLoopbackAddress(), server.port())) {
                    DataOutputStream out = new DataOutputStream(socket.getOutputStream());
                    out.write("OPTIONS / HTTP/1.1\r\nHost: x\r\n\r\n".getBytes(StandardCharsets.US_ASCII));
                    assertThat(new String(socket.getInputStream().readNBytes(12), StandardCharsets.US_ASCII))
                            .endsWith("101");
                    out.writeInt(length);
                    out.writeInt(1);
                    out.flush();
                    assertThat(socket.getInputStream().readAllBytes())
                            .asString(StandardCharsets.US_ASCII)
                            .endsWith("\r\n\r\n");
                }
            }
            assertThat(sendEventually(server.port(), "x", LIMIT).text()).isEqualTo("x");
        }
    }
}
