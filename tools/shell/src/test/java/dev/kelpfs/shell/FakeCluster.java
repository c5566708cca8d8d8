package dev.kelpfs.shell;

import dev.kelpfs.admin.Admin;
import dev.kelpfs.admin.MasterRpc;
import dev.kelpfs.core.ServerAddress;
import dev.kelpfs.core.Ticker;
import dev.kelpfs.core.tls.ClientTls;
import dev.kelpfs.rpc.RpcChannels;
import dev.kelpfs.rpc.RpcRuntime;
import dev.kelpfs.rpc.RpcServer;
import dev.kelpfs.rpc.RpcServerOptions;
import dev.kelpfs.shell.command.ProgressScreen;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.io.PrintStream;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.time.Duration;
import java.time.InstantSource;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;

/** A fake master and volume server on real sockets, and a shell that runs given command lines against them. */
final class FakeCluster implements AutoCloseable {
    static final int VOLUME_HTTP_PORT = 8080;

    /** Retry timeout for master calls. On a busy machine, the first call can take seconds. */
    Duration timeout = Duration.ofSeconds(60);

    /** The shell's clock. */
    Ticker ticker = Ticker.system();

    final FakeMaster master = new FakeMaster();
    final FakeHealth health = new FakeHealth();
    final FakeVolumeServer volumeServer = new FakeVolumeServer(master);
    private final ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor();
    private final RpcRuntime runtime = RpcRuntime.start(1, threads);
    private final RpcChannels channels = new RpcChannels(runtime);
    private final RpcServer server;
    private final ByteArrayOutputStream out = new ByteArrayOutputStream();
    private final ByteArrayOutputStream err = new ByteArrayOutputStream();
    /** Kept separate from the other output, because a slow machine prints more progress. */
    private final ByteArrayOutputStream progress = new ByteArrayOutputStream();

    FakeCluster() throws IOException {
        InetSocketAddress any = new InetSocketAddress(InetAddress.getLoopbackAddress(), 0);
        server = RpcServer.start(
                runtime, RpcServerOptions.on(List.of(any)), List.of(master, volumeServer, health), () -> "id");
        master.address = new ServerAddress("127.0.0.1", 9333, server.port());
        master.volumeServerGrpcPort = server.port();
    }

    /** Runs the given lines in a shell and returns whether all succeeded. */
    boolean shell(String... lines) throws IOException, InterruptedException {
        return shell(Optional.empty(), lines);
    }

    /** Like {@link #shell(String...)}, but with a filer for the commands that need one. */
    boolean shell(Optional<ServerAddress> filer, String... lines) throws IOException, InterruptedException {
        ShellContext world = context(lines, out, err, ticker);
        return new Shell(
                        new Admin.Options(List.of(master.address), filer, "", timeout, ClientTls.NONE), world, channels)
                .run();
    }

    private ShellContext context(String[] lines, OutputStream out, OutputStream err, Ticker ticker) {
        ByteArrayInputStream in =
                new ByteArrayInputStream(String.join("\n", lines).getBytes(StandardCharsets.UTF_8));
        return new ShellContext(
                in,
                print(out),
                print(err),
                false,
                Path.of("unused"),
                "10.0.0.9",
                ticker,
                new ProgressScreen(print(progress), () -> false, ticker),
                new SecureRandom(),
                InstantSource.system());
    }

    /** Returns a view of this cluster in which servers can be made unresponsive. */
    SimulatedHangs unresponsiveServers() {
        return new SimulatedHangs(channels);
    }

    /** Result of a shell run. */
    record ShellResult(boolean succeeded, String out, String err) {}

    /**
     * Runs a shell with the {@code weed shell} defaults while some servers are unresponsive.
     */
    ShellResult shellWith(SimulatedHangs servers, Optional<ServerAddress> filer, String... lines)
            throws IOException, InterruptedException {
        ByteArrayOutputStream printed = new ByteArrayOutputStream();
        ByteArrayOutputStream errors = new ByteArrayOutputStream();
        Admin.Options options =
                new Admin.Options(List.of(master.address), filer, "", Duration.ofSeconds(30), ClientTls.NONE);
        boolean succeeded = new Shell(options, context(lines, printed, errors, servers), servers.channels()).run();
        return new ShellResult(
                succeeded, printed.toString(StandardCharsets.UTF_8), errors.toString(StandardCharsets.UTF_8));
    }

    /** Returns a master client with its own retry timeout. */
    MasterRpc masters() {
        return new MasterRpc(List.of(master.address), channels, Ticker.system(), timeout);
    }

    /** Returns the output printed since the last call. */
    String out() {
        return take(out);
    }

    String err() {
        return take(err);
    }

    String progress() {
        return take(progress);
    }

    private static String take(ByteArrayOutputStream from) {
        String text = from.toString(StandardCharsets.UTF_8);
        from.reset();
        return text;
    }

    private static PrintStream print(OutputStream to) {
        return new PrintStream(to, true, StandardCharsets.UTF_8);
    }

    @Override
    public void close() {
        channels.close();
        server.close();
        runtime.close();
        threads.close();
    }
}
