package dev.kelpfs.filer;

import static org.assertj.core.api.Assertions.assertThat;

import dev.kelpfs.filerclient.FilerClient;
import dev.kelpfs.filerclient.FilerClientOptions;
import dev.kelpfs.rpc.RpcChannels;
import dev.kelpfs.serving.Server;
import dev.kelpfs.testkit.TestDirectory;
import dev.kelpfs.testkit.exchanges.RawHttpClient;
import dev.kelpfs.wire.filer.CreateEntryRequest;
import dev.kelpfs.wire.filer.Entry;
import dev.kelpfs.wire.filer.FileChunk;
import dev.kelpfs.wire.filer.FileId;
import dev.kelpfs.wire.filer.FuseAttributes;
import dev.kelpfs.wire.filer.SeaweedFilerGrpc;
import io.grpc.CallOptions;
import io.grpc.Channel;
import io.grpc.ClientCall;
import io.grpc.Metadata;
import io.grpc.MethodDescriptor;
import io.grpc.Status;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;

/**
 * Tests that messages with missing fields or extreme values are either rejected or accepted as is, and break nothing.
 */
class BadMessagesIT {
    /** The first assignment waits for new volumes. */
    private static final int RESPONSE_TIMEOUT_SECONDS = 60;
    /** These RPCs stream changes until the client disconnects. */
    private static final Set<String> SUBSCRIPTIONS = Set.of("SubscribeMetadata", "SubscribeLocalMetadata");

    private static TestDirectory directory;
    private static FilerCluster cluster;
    private static Server server;

    @BeforeAll
    static void start() throws IOException {
        directory = TestDirectory.create("bad-messages");
        cluster = FilerCluster.start(directory);
        server = cluster.filer("names", UnaryOperator.identity());
    }

    @AfterAll
    static void stop() throws IOException {
        cluster.close();
        directory.close();
    }

    @Test
    void emptyRequestsDoNotBreakFiler() throws Exception {
        try (RpcChannels channels = new RpcChannels(cluster.rpc(), Optional.empty());
                FilerClient filer = FilerClient.connect(FilerClientOptions.of(server.address()))) {
            List<Entry> before = filer.list("/", "", "", 100);
            for (MethodDescriptor<?, ?> method :
                    SeaweedFilerGrpc.getServiceDescriptor().getMethods()) {
                boolean isSubscription = SUBSCRIPTIONS.contains(method.getBareMethodName());
                Status status =
                        sendEmpty(channels.to(server.address()), method, isSubscription ? 1 : RESPONSE_TIMEOUT_SECONDS);
                String what = method.getBareMethodName() + ": " + status;
                assertThat(status.getCode()).as(what).isNotEqualTo(Status.Code.INTERNAL);
                if (!isSubscription) assertThat(status.getCode()).as(what).isNotEqualTo(Status.Code.DEADLINE_EXCEEDED);
                if (!status.isOk())
                    assertThat(status.getDescription()).as(what).isNotBlank().doesNotContain("Exception", "null");
            }
            assertThat(filer.list("/", "", "", 100)).isEqualTo(before);
        }
    }

    /** Sends one empty message, regardless of the method type. */
    private static <A, B> Status sendEmpty(Channel channel, MethodDescriptor<A, B> method, int seconds)
            throws Exception {
        CompletableFuture<Status> ended = new CompletableFuture<>();
        ClientCall<A, B> call =
                channel.newCall(method, CallOptions.DEFAULT.withDeadlineAfter(seconds, TimeUnit.SECONDS));
        call.start(
                new ClientCall.Listener<>() {
                    @Override
                    public void onMessage(B message) {
                        call.request(1);
                    }

                    @Override
                    public void onClose(Status status, Metadata trailers) {
                        ended.complete(status);
                    }
                },
                new Metadata());
        call.request(1);
        call.sendMessage(method.parseRequest(new ByteArrayInputStream(new byte[0])));
        call.halfClose();
        return ended.get(seconds + 60L, TimeUnit.SECONDS);
    }

    @Test
    void extremeValuesDoNotBreakReads() throws Exception {
        FileChunk last = FileChunk.newBuilder()
                .setOffset(Long.MAX_VALUE - 1)
                .setSize(1)
                .setFid(FileId.newBuilder().setVolumeId(-1).setFileKey(-1).setCookie(-1))
                .build();
        try (FilerClient filer = FilerClient.connect(FilerClientOptions.of(server.address()))) {
            for (FileChunk chunk : List.of(
                    last,
                    last.toBuilder().setOffset(-1).build(),
                    last.toBuilder().setSize(-1).build(),
                    last.toBuilder()
                            .setOffset(Long.MAX_VALUE)
                            .setSize(Long.MAX_VALUE)
                            .setModifiedTsNs(Long.MIN_VALUE)
                            .build())) {
                Entry file = Entry.newBuilder()
                        .setName("limits")
                        .addChunks(chunk)
                        .setAttributes(FuseAttributes.newBuilder()
                                .setFileMode(0644)
                                .setFileSize(-1)
                                .setMtime(Long.MAX_VALUE)
                                .setTtlSec(-1))
                        .build();
                create(filer, file);
                for (String range : List.of(
                        "bytes=0-9",
                        "bytes=9223372036854775806-",
                        "bytes=-9223372036854775807",
                        "bytes=99999999999999999999-",
                        "bytes=9223372036854775807-9223372036854775807")) {
                    RawHttpClient.RawResponse response = RawHttpClient.send(
                            server.address().http(), "HEAD", "/limits", Map.of("Range", range), new byte[0]);
                    assertThat(response.status()).as(range + " of " + chunk).isIn(200, 206, 400, 404, 416);
                }
                assertThat(RawHttpClient.send(
                                        server.address().http(),
                                        "GET",
                                        "/?limit=9223372036854775807",
                                        Map.of("Accept", "application/json"),
                                        new byte[0])
                                .status())
                        .isIn(200, 400);
            }
            filer.append("/limits", List.of());
            assertThat(RawHttpClient.send(
                                    server.address().http(),
                                    "PUT",
                                    "/sane",
                                    Map.of(),
                                    "x".getBytes(StandardCharsets.UTF_8))
                            .status())
                    .isEqualTo(201);
            for (String offset : List.of("9223372036854775806", "9223372036854775807", "-1", "99999999999999999999")) {
                assertThat(RawHttpClient.send(
                                        server.address().http(),
                                        "PUT",
                                        "/sane?offset=" + offset,
                                        Map.of(),
                                        "xy".getBytes(StandardCharsets.UTF_8))
                                .status())
                        .as(offset)
                        .isEqualTo(400);
            }
            assertThat(new String(
                            RawHttpClient.send(server.address().http(), "GET", "/sane", Map.of(), new byte[0])
                                    .body(),
                            StandardCharsets.UTF_8))
                    .isEqualTo("x");
        }
    }

    /** Creates the entry, tolerating a clean rejection. */
    private static void create(FilerClient filer, Entry file) {
        try {
            filer.create(CreateEntryRequest.newBuilder()
                    .setDirectory("/")
                    .setEntry(file)
                    .build());
        } catch (IOException e) {
            assertThat(e.getMessage()).doesNotContain("Exception", "INTERNAL");
        }
    }
}
