package dev.kelpfs.volume;

import com.google.protobuf.ByteString;
import dev.kelpfs.core.ServerAddress;
import dev.kelpfs.core.Ticker;
import dev.kelpfs.disk.Disk;
import dev.kelpfs.disk.real.RealDisk;
import dev.kelpfs.http.HttpRuntime;
import dev.kelpfs.rpc.RpcChannels;
import dev.kelpfs.rpc.RpcRuntime;
import dev.kelpfs.serving.Listeners;
import dev.kelpfs.serving.Server;
import dev.kelpfs.serving.ServerEnvironment;
import dev.kelpfs.wire.kelp.VolumeDigestMessage;
import dev.kelpfs.wire.kelp.VolumeDigestsRequest;
import dev.kelpfs.wire.kelp.VolumesGrpc;
import dev.kelpfs.wire.volume.AllocateVolumeRequest;
import dev.kelpfs.wire.volume.ReceiveFileInfo;
import dev.kelpfs.wire.volume.ReceiveFileRequest;
import dev.kelpfs.wire.volume.ReceiveFileResponse;
import dev.kelpfs.wire.volume.VolumeServerGrpc;
import io.grpc.stub.StreamObserver;
import io.prometheus.metrics.model.registry.PrometheusRegistry;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.net.Socket;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.time.InstantSource;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.UnaryOperator;
import java.util.random.RandomGenerator;

/** A volume server with a real store on ephemeral loopback ports, plus client methods for driving it from tests. */
public final class RunningServer implements AutoCloseable {
    /** Request timeout. Generous because some requests make the server inflate gigabytes while other tests run. */
    private static final Duration REQUEST_TIMEOUT = Duration.ofMinutes(3);

    private final AtomicReference<Duration> clockOffset = new AtomicReference<>(Duration.ZERO);
    private final InstantSource clock = () -> InstantSource.system().instant().plus(clockOffset.get());
    private final AdvanceableTicker ticker = new AdvanceableTicker();
    private final ExecutorService handlers = Executors.newVirtualThreadPerTaskExecutor();
    private final RpcRuntime rpc = RpcRuntime.start(1, handlers);
    private final RpcChannels channels;
    private final HttpRuntime http = HttpRuntime.start(2, clock, Ticker.system());
    private final HttpClient client =
            HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();
    private final CompletableFuture<String> fatal = new CompletableFuture<>();
    private final Server server;

    private RunningServer(VolumeServerConfig config, Disk disk) throws IOException {
        ServerEnvironment environment = new ServerEnvironment(
                clock,
                ticker,
                RandomGenerator.of("L64X128MixRandom"),
                disk,
                http,
                rpc,
                new PrometheusRegistry(),
                fatal::complete);
        try {
            server = VolumeServer.start(config, environment);
        } catch (IOException | RuntimeException e) {
            closeRuntimes();
            throw e;
        }
        channels = new RpcChannels(rpc, server.clientTls());
    }

    /** Starts a standalone server without a master. */
    public static RunningServer start(Path directory) throws IOException {
        return start(directory, UnaryOperator.identity());
    }

    public static RunningServer start(Path directory, UnaryOperator<VolumeServerConfig> change) throws IOException {
        return start(directory, change, RealDisk.create());
    }

    public static RunningServer start(Path directory, UnaryOperator<VolumeServerConfig> change, Disk disk)
            throws IOException {
        VolumeServerConfig config = VolumeServerConfig.defaults(
                        "127.0.0.1", List.of(DataDirectorySettings.of(directory).withMaxVolumes(8)))
                .withListeners(Listeners.ephemeral("127.0.0.1"))
                .with(VolumeServerConfig.MASTERS, List.of())
                .with(VolumeServerConfig.PRE_STOP, Duration.ZERO);
        return new RunningServer(change.apply(config), disk);
    }

    public ServerAddress address() {
        return server.address();
    }

    public Server server() {
        return server;
    }

    /** Advances the server's wall clock. */
    public void advanceClock(Duration time) {
        clockOffset.updateAndGet(ahead -> ahead.plus(time));
    }

    /** Advances the monotonic clock of the server's components. Connection timers are unaffected. */
    public void advanceTicker(Duration time) {
        ticker.advance(time);
    }

    /** Returns a stub for the server's admin service. */
    public VolumeServerGrpc.VolumeServerBlockingStub admin() {
        return VolumeServerGrpc.newBlockingStub(channels.to(server.address()));
    }

    /** Returns a stub for the replica reconciliation service. */
    VolumesGrpc.VolumesBlockingStub volumes() {
        return VolumesGrpc.newBlockingStub(channels.to(server.address()));
    }

    /** Uploads a file to the server with the ReceiveFile RPC. */
    public ReceiveFileResponse sendFile(ReceiveFileInfo info, byte[] content) {
        CompletableFuture<ReceiveFileResponse> response = new CompletableFuture<>();
        StreamObserver<ReceiveFileRequest> call = VolumeServerGrpc.newStub(channels.to(server.address()))
                .receiveFile(new StreamObserver<>() {
                    @Override
                    public void onNext(ReceiveFileResponse message) {
                        response.complete(message);
                    }

                    @Override
                    public void onError(Throwable failed) {
                        response.completeExceptionally(failed);
                    }

                    @Override
                    public void onCompleted() {
                        // onNext has already delivered the response.
                    }
                });
        call.onNext(ReceiveFileRequest.newBuilder().setInfo(info).build());
        call.onNext(ReceiveFileRequest.newBuilder()
                .setFileContent(ByteString.copyFrom(content))
                .build());
        call.onCompleted();
        return response.orTimeout(REQUEST_TIMEOUT.toSeconds(), TimeUnit.SECONDS).join();
    }

    /** Returns the digest of one of the server's volumes. */
    public VolumeDigestMessage digests(int volume) {
        return VolumesGrpc.newBlockingStub(channels.to(server.address()))
                .digests(VolumeDigestsRequest.newBuilder().addVolumeIds(volume).build())
                .getVolumes(0);
    }

    public void allocate(int volume) {
        allocate(volume, "000", "");
    }

    public void allocate(int volume, String replication, String ttl) {
        admin().allocateVolume(AllocateVolumeRequest.newBuilder()
                .setVolumeId(volume)
                .setReplication(replication)
                .setTtl(ttl)
                .setVersion(3)
                .build());
    }

    public HttpResponse<byte[]> get(String path, String... headers) throws IOException, InterruptedException {
        return send("GET", path, new byte[0], headers);
    }

    public HttpResponse<byte[]> put(String path, byte[] body, String... headers)
            throws IOException, InterruptedException {
        return send("PUT", path, body, headers);
    }

    public HttpResponse<byte[]> delete(String path, String... headers) throws IOException, InterruptedException {
        return send("DELETE", path, new byte[0], headers);
    }

    /** Posts a single-part form, as upload clients do. */
    public HttpResponse<byte[]> postForm(String path, String partHeaders, byte[] data, String... headers)
            throws IOException, InterruptedException {
        String[] all = new String[headers.length + 2];
        System.arraycopy(headers, 0, all, 2, headers.length);
        all[0] = "Content-Type";
        all[1] = "multipart/form-data; boundary=xyz";
        return send("POST", path, form(partHeaders, data), all);
    }

    public static byte[] form(String partHeaders, byte[] data) {
        ByteArrayOutputStream body = new ByteArrayOutputStream();
        body.writeBytes(("--xyz\r\n" + partHeaders + "\r\n\r\n").getBytes(StandardCharsets.UTF_8));
        body.writeBytes(data);
        body.writeBytes("\r\n--xyz--\r\n".getBytes(StandardCharsets.UTF_8));
        return body.toByteArray();
    }

    public HttpResponse<byte[]> send(String method, String path, byte[] body, String... headers)
            throws IOException, InterruptedException {
        return send(server.address().httpPort(), method, path, body, headers);
    }

    public HttpResponse<byte[]> send(int port, String method, String path, byte[] body, String... headers)
            throws IOException, InterruptedException {
        HttpRequest.Builder request = HttpRequest.newBuilder(URI.create("http://127.0.0.1:" + port + path))
                .timeout(REQUEST_TIMEOUT)
                .method(method, body.length == 0 ? BodyPublishers.noBody() : BodyPublishers.ofByteArray(body));
        if (headers.length > 0) request.headers(headers);
        return client.send(request.build(), BodyHandlers.ofByteArray());
    }

    /** Sends a body with chunked transfer encoding, so that its length is not known in advance. */
    public HttpResponse<byte[]> putChunked(String path, InputStream body) throws IOException, InterruptedException {
        HttpRequest request = HttpRequest.newBuilder(
                        URI.create("http://127.0.0.1:" + server.address().httpPort() + path))
                .timeout(REQUEST_TIMEOUT)
                .PUT(BodyPublishers.ofInputStream(() -> body))
                .build();
        return client.send(request, BodyHandlers.ofByteArray());
    }

    /** Sends raw bytes and reads until the server closes the connection. */
    public String raw(String request) throws IOException {
        return raw(request, false);
    }

    /** Like {@link #raw(String)}, but half-closes the connection after sending. */
    public String rawThenHalfClose(String request) throws IOException {
        return raw(request, true);
    }

    private String raw(String request, boolean halfClose) throws IOException {
        try (Socket socket = new Socket("127.0.0.1", server.address().httpPort())) {
            socket.setSoTimeout((int) REQUEST_TIMEOUT.toMillis());
            socket.getOutputStream().write(request.getBytes(StandardCharsets.ISO_8859_1));
            if (halfClose) socket.shutdownOutput();
            return new String(socket.getInputStream().readAllBytes(), StandardCharsets.ISO_8859_1);
        }
    }

    public static String text(HttpResponse<byte[]> response) {
        return new String(response.body(), StandardCharsets.UTF_8);
    }

    public static String header(HttpResponse<byte[]> response, String name) {
        return response.headers().firstValue(name).orElse("");
    }

    @Override
    public void close() throws IOException {
        server.close();
        channels.close();
        closeRuntimes();
    }

    private void closeRuntimes() {
        client.shutdownNow();
        http.close();
        rpc.close();
        handlers.shutdownNow();
    }
}
