package dev.kelpfs.volume;

import static dev.kelpfs.volume.RunningServer.text;
import static org.assertj.core.api.Assertions.assertThat;

import dev.kelpfs.core.Ticker;
import dev.kelpfs.core.Ttl;
import dev.kelpfs.http.Exchange;
import dev.kelpfs.http.HttpRuntime;
import dev.kelpfs.http.HttpServer;
import dev.kelpfs.http.HttpServerOptions;
import dev.kelpfs.http.MessageHandler;
import dev.kelpfs.http.Response;
import dev.kelpfs.http.Routes;
import dev.kelpfs.rpc.RpcRuntime;
import dev.kelpfs.testkit.Await;
import dev.kelpfs.testkit.Seed;
import dev.kelpfs.testkit.TestDirectories;
import dev.kelpfs.testkit.TestDirectory;
import dev.kelpfs.volume.heartbeat.FakeMaster;
import dev.kelpfs.volume.replication.ReplicaResponse;
import dev.kelpfs.volume.replication.ReplicaWrite;
import dev.kelpfs.volume.replication.ReplicaWriteMessage;
import io.netty.handler.codec.http.HttpMethod;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.http.HttpResponse;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.time.Duration;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/**
 * Tests replicating small files to a peer that supports the compact message protocol, does not support it, or
 * misbehaves.
 */
@ExtendWith(TestDirectories.class)
class CompactReplicationIT {
    private static final Duration TIMEOUT = Await.MAX_TIMEOUT;

    private final ExecutorService handlers = Executors.newVirtualThreadPerTaskExecutor();
    private final RpcRuntime rpc = RpcRuntime.start(1, handlers);
    private final HttpRuntime http = HttpRuntime.start(1, InstantSource.system(), Ticker.system());
    private final AtomicInteger probes = new AtomicInteger();
    private final AtomicInteger messages = new AtomicInteger();
    private final List<String> forms = Collections.synchronizedList(new ArrayList<>());
    private FakeMaster master;
    private RunningServer server;
    private int written;

    @BeforeEach
    void start(TestDirectory directory) throws IOException {
        master = FakeMaster.start(rpc, 0, FakeMaster.accepting(1L << 30));
        server = RunningServer.start(
                Files.createDirectories(directory.resolve("data")),
                config -> config.with(VolumeServerConfig.MASTERS, List.of(master.address())));
        server.allocate(3, "001", "");
    }

    @AfterEach
    void stop() throws IOException {
        server.close();
        master.close();
        http.close();
        rpc.close();
        handlers.shutdownNow();
    }

    /** Defines how a peer responds to the probe for compact protocol support. */
    private interface Peer {
        void onProbe(Exchange exchange);
    }

    private HttpServer peer(Peer peer) throws IOException {
        HttpServer started = HttpServer.start(
                http,
                HttpServerOptions.on(List.of(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0))),
                Routes.builder()
                        .fallback(HttpMethod.OPTIONS, exchange -> {
                            probes.incrementAndGet();
                            peer.onProbe(exchange);
                        })
                        .fallback(exchange -> exchange.collect(1 << 20, body -> {
                            forms.add(
                                    exchange.request().rawTarget() + "\n" + body.toString(StandardCharsets.ISO_8859_1));
                            exchange.respond(Response.json(201, "{\"size\":1}"));
                        }))
                        .build());
        master.setVolumeLocations(server.address().http(), "127.0.0.1:" + started.port());
        return started;
    }

    private HttpServer messagePeer(MessageHandler handler) throws IOException {
        return peer(exchange -> exchange.upgradeToMessages(ReplicaWriteMessage.PROTOCOL, (content, sender) -> {
            messages.incrementAndGet();
            handler.handle(content, sender);
        }));
    }

    private HttpResponse<byte[]> write() throws Exception {
        return server.put("/3," + Integer.toHexString(++written) + "63703700?ts=1700000000", new byte[] {1, 2, 3});
    }

    private void writeUntilCompactProtocolIsUsed() throws Exception {
        Await.until("a file is replicated with the compact protocol", TIMEOUT, () -> {
            write();
            return messages.get() > 0;
        });
    }

    @Test
    void allMetadataIsReplicated() throws Exception {
        List<ReplicaWrite> replicaWrites = Collections.synchronizedList(new ArrayList<>());
        List<byte[]> contents = Collections.synchronizedList(new ArrayList<>());
        byte[] data = new Seed(8).bytes(20_000);
        try (HttpServer _ = messagePeer((content, sender) -> {
            ReplicaWrite replicaWrite = ReplicaWriteMessage.read(content);
            replicaWrites.add(replicaWrite);
            byte[] bytes = new byte
                    [replicaWrite.data().stream()
                            .mapToInt(ByteBuffer::remaining)
                            .sum()];
            replicaWrite.data().forEach(piece -> piece.get(bytes));
            contents.add(bytes);
            sender.respond(new ReplicaResponse(201, "")::write);
        })) {
            writeUntilCompactProtocolIsUsed();
            assertThat(server.put(
                                    "/3,ff63703700?ts=1700000001&ttl=3d",
                                    data,
                                    "Content-Type",
                                    "a/b",
                                    "Content-Disposition",
                                    "inline; filename=\"caf\u00e9\"",
                                    "Seaweed-Two-Words",
                                    "a, b")
                            .statusCode())
                    .isEqualTo(201);
            ReplicaWrite replicaWrite = replicaWrites.getLast();
            assertThat(replicaWrite.rawPath()).isEqualTo("/3,ff63703700");
            assertThat(replicaWrite.modifiedEpochSeconds()).isEqualTo(1_700_000_001);
            assertThat(replicaWrite.ttl()).isEqualTo(Ttl.parse("3d"));
            assertThat(replicaWrite.mime()).isEqualTo("a/b");
            assertThat(replicaWrite.pairs()).isEqualTo(Map.of("Two-Words", "a, b"));
            assertThat(contents.getLast()).isEqualTo(data);

            int before = messages.get();
            int formsBefore = forms.size();
            assertThat(server.put("/3,fe63703700?fsync=true", data).statusCode())
                    .isEqualTo(201);
            assertThat(replicaWrites.getLast().fsync()).isTrue();
            assertThat(server.put("/3,fd63703700", new Seed(9).bytes(50_000)).statusCode())
                    .isEqualTo(201);
            assertThat(messages).as("only the large write is sent as a form").hasValue(before + 1);
            assertThat(forms).hasSize(formsBefore + 1);
        }
    }

    @Test
    void peersWithoutMessageSupportGetForms() throws Exception {
        try (HttpServer _ =
                peer(exchange -> exchange.respond(Response.of(200).header("Access-Control-Allow-Methods", "PUT")))) {
            for (int i = 0; i < 20; i++) assertThat(write().statusCode()).isEqualTo(201);
            assertThat(forms)
                    .hasSize(20)
                    .allSatisfy(form -> assertThat(form)
                            .contains("?type=replicate&ttl=&ts=1700000000\n--")
                            .contains("form-data; name=\"file\"; filename="));
            assertThat(probes).as("one probe per event loop").hasValueBetween(1, 2);
        }
    }

    @Test
    void droppedConnectionDoesNotFailWrites() throws Exception {
        try (HttpServer _ = messagePeer((content, sender) -> {
            throw new IllegalStateException("this peer drops every message connection");
        })) {
            Await.until("a connection is dropped", TIMEOUT, () -> {
                assertThat(write().statusCode()).isEqualTo(201);
                return messages.get() > 0;
            });
            assertThat(forms).as("resent as forms").hasSize(written);
        }
    }

    @Test
    void errorsIdentifyPeer() throws Exception {
        try (HttpServer peer = messagePeer((content, sender) -> {
            if (messages.get() % 2 == 0) sender.respond(new ReplicaResponse(500, "no space")::write);
            else sender.respond(out -> out.writeByte(7));
        })) {
            String name = "failed to write to replicas: 127.0.0.1:" + peer.port();
            for (String reason : List.of(" returned 500: no space", " sent a response without a status")) {
                Await.until(
                        "a write fails because the peer" + reason,
                        TIMEOUT,
                        () -> text(write()).contains(name + reason));
            }
        }
    }
}
