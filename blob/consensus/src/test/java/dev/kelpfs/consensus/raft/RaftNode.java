package dev.kelpfs.consensus.raft;

import dev.kelpfs.consensus.state.Leadership;
import dev.kelpfs.core.ServerAddress;
import dev.kelpfs.core.Ticker;
import dev.kelpfs.disk.real.RealDisk;
import dev.kelpfs.rpc.RpcChannels;
import dev.kelpfs.rpc.RpcRuntime;
import dev.kelpfs.rpc.RpcServer;
import dev.kelpfs.rpc.RpcServerOptions;
import dev.kelpfs.wire.kelp.RaftMessage;
import dev.kelpfs.wire.kelp.RaftTransportGrpc;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import org.jspecify.annotations.Nullable;

/** A master's Raft server with a real port and directory, without the rest of the master. */
final class RaftNode implements AutoCloseable {
    private final ExecutorService handlers = Executors.newVirtualThreadPerTaskExecutor();
    private final RpcRuntime runtime = RpcRuntime.start(1, handlers);
    private final RpcChannels channels = new RpcChannels(runtime);
    private final RaftTransportService transportService = new RaftTransportService();
    private final RpcServer server;
    private final Path directory;
    final MemberId member;

    @Nullable
    RaftLog log;

    RaftNode(Path directory, String incarnation) throws IOException {
        this.directory = directory;
        InetSocketAddress anyPort = new InetSocketAddress(InetAddress.getLoopbackAddress(), 0);
        this.server =
                RpcServer.start(runtime, RpcServerOptions.on(List.of(anyPort)), List.of(transportService), () -> "id");
        this.member = new MemberId(new ServerAddress("127.0.0.1", 1, server.port()), incarnation);
    }

    RaftLog open(UUID group, List<MemberId> founders, RaftSettings.ElectionTimeout election) throws IOException {
        return open(new RaftSettings(directory, member, group, founders, election));
    }

    /** Opens a log that starts an election immediately, regardless of the timeout. */
    RaftLog openEager(UUID group, List<MemberId> founders, RaftSettings.ElectionTimeout election) throws IOException {
        return open(new RaftSettings(directory, member, group, founders, election, true));
    }

    private RaftLog open(RaftSettings settings) throws IOException {
        RaftLog opened = RaftLog.open(
                settings, RealDisk.create(), Ticker.system(), new SecureRandom(), channels, transportService);
        log = opened;
        return opened;
    }

    /** Sends this node a message as another master would. */
    RaftMessage receive(RaftMessage message) {
        return RaftTransportGrpc.newBlockingStub(channels.to(member.address())).exchange(message);
    }

    boolean isLeader() {
        return log != null && log.leadership() instanceof Leadership.Leading;
    }

    void closeLog() throws IOException {
        if (log != null) log.close();
        log = null;
    }

    /** Allows the log to be reopened after it failed or was closed elsewhere. */
    void forgetClosed() {
        if (log != null && log.leadership() instanceof Leadership.Failed) log = null;
    }

    /** Simulates a crash: closes the port first, then the log. */
    void crash() throws IOException {
        server.close();
        if (log != null) log.abandon();
        log = null;
    }

    @Override
    public void close() throws IOException {
        closeLog();
        server.close();
        channels.close();
        runtime.close();
        handlers.shutdownNow();
    }
}
