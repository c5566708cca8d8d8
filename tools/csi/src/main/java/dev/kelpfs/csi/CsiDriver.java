package dev.kelpfs.csi;

import dev.kelpfs.admin.Admin;
import dev.kelpfs.disk.Disk;
import dev.kelpfs.filerclient.FilerClient;
import dev.kelpfs.wire.csi.Empty;
import dev.kelpfs.wire.csi.IdentityGrpc;
import io.grpc.BindableService;
import io.grpc.ManagedChannel;
import io.grpc.Server;
import io.grpc.netty.shaded.io.grpc.netty.NettyChannelBuilder;
import io.grpc.netty.shaded.io.grpc.netty.NettyServerBuilder;
import io.grpc.netty.shaded.io.netty.channel.ChannelOption;
import io.grpc.netty.shaded.io.netty.channel.EventLoopGroup;
import io.grpc.netty.shaded.io.netty.channel.MultiThreadIoEventLoopGroup;
import io.grpc.netty.shaded.io.netty.channel.epoll.Epoll;
import io.grpc.netty.shaded.io.netty.channel.epoll.EpollDomainSocketChannel;
import io.grpc.netty.shaded.io.netty.channel.epoll.EpollIoHandler;
import io.grpc.netty.shaded.io.netty.channel.epoll.EpollServerDomainSocketChannel;
import io.grpc.netty.shaded.io.netty.channel.unix.DomainSocketAddress;
import java.io.IOException;
import java.nio.file.Path;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** A running CSI driver, which serves Unix sockets. Anyone who can open them controls its volumes. Requires Linux. Not thread-safe. */
public final class CsiDriver implements AutoCloseable {
    private static final long STOP_TIMEOUT_SECONDS = 5;

    private final Disk disk;
    private final EventLoopGroup loop = new MultiThreadIoEventLoopGroup(1, EpollIoHandler.newFactory());
    private final ExecutorService threads = Executors.newCachedThreadPool();
    private final Map<Path, Server> servers = new HashMap<>();
    private @Nullable StagedVolumes volumes;

    /** Connects to the cluster for administration. */
    @FunctionalInterface
    public interface Administration {
        Admin connect() throws IOException;
    }

    /**
     * The settings of a driver that also mounts volumes.
     *
     * @param name the node's name in Kubernetes
     * @param stateDirectory a directory on the node that outlives this process; it has the keeper's socket in {@code keeper/keeper.sock}
     * @param registry kubelet's {@code plugins_registry} directory; empty to skip the registration
     * @param mountCommand starts {@code weed mount} for the cluster
     * @param mountFlag translates a volume's mount option to a flag of that command, or to none
     */
    public record NodeOptions(
            String name,
            Path stateDirectory,
            Optional<Path> registry,
            List<String> mountCommand,
            Function<String, Optional<String>> mountFlag) {}

    /**
     * The settings of a driver.
     *
     * @param name the name that storage classes refer to
     * @param endpoint the socket to create, which has the same path for kubelet
     * @param node empty for a driver that only provisions volumes
     */
    public record Options(String name, Path endpoint, Optional<NodeOptions> node) {}

    private CsiDriver(Disk disk) {
        this.disk = disk;
    }

    /**
     * Starts a driver. The cluster need not be available yet.
     *
     * @param filer owned by the caller
     */
    public static CsiDriver start(
            Options options, FilerClient filer, Administration cluster, Disk disk, InstantSource clock)
            throws IOException {
        if (!Epoll.isAvailable())
            throw new IOException(
                    "the driver needs Linux and a writable temporary directory", Epoll.unavailabilityCause());
        CsiDriver driver = new CsiDriver(disk);
        try {
            BindableService identity = PluginServices.identity(options.name);
            List<BindableService> services = new ArrayList<>(
                    List.of(identity, new ControllerService(filer, new Snapshots(filer, cluster), clock)));
            if (options.node.isPresent()) {
                driver.volumes = StagedVolumes.open(options.node.get(), filer, disk);
                services.add(new NodeService(options.node.get().name, driver.volumes, filer, disk));
            }
            driver.listen(options.endpoint, services);
            Optional<Path> registry = options.node.flatMap(NodeOptions::registry);
            if (registry.isPresent())
                driver.listen(
                        registry.get().resolve(options.name + ".sock"),
                        List.of(identity, PluginServices.registration(options.name, options.endpoint)));
            return driver;
        } catch (IOException | RuntimeException e) {
            driver.close();
            throw e;
        }
    }

    /**
     * Creates a socket under a hidden name, and renames it once it has served a call. The sidecars and kubelet give up on a
     * first call after a second, which a cold JVM exceeds.
     */
    private void listen(Path socket, List<BindableService> services) throws IOException {
        Path hidden = socket.resolveSibling("." + socket.getFileName());
        disk.delete(socket);
        disk.delete(hidden);
        DomainSocketAddress address = new DomainSocketAddress(hidden.toString());
        NettyServerBuilder server = NettyServerBuilder.forAddress(address)
                .channelType(EpollServerDomainSocketChannel.class)
                .withChildOption(ChannelOption.SO_KEEPALIVE, null)
                .bossEventLoopGroup(loop)
                .workerEventLoopGroup(loop)
                .executor(threads);
        services.forEach(server::addService);
        servers.put(socket, server.build().start());
        ManagedChannel channel = NettyChannelBuilder.forAddress(address)
                .channelType(EpollDomainSocketChannel.class, DomainSocketAddress.class)
                .eventLoopGroup(loop)
                .withOption(ChannelOption.SO_KEEPALIVE, null)
                .overrideAuthority("localhost")
                .usePlaintext()
                .build();
        try {
            var _ = IdentityGrpc.newBlockingStub(channel)
                    .withDeadlineAfter(1, TimeUnit.MINUTES)
                    .getPluginInfo(Empty.getDefaultInstance());
        } finally {
            channel.shutdownNow();
        }
        disk.rename(hidden, socket);
    }

    /** Removes the sockets and stops the mount processes. Volumes stay mounted if a keeper holds them. */
    @Override
    public void close() throws IOException {
        try {
            servers.values().forEach(Server::shutdown);
            for (Map.Entry<Path, Server> server : servers.entrySet()) {
                disk.delete(server.getKey());
                server.getValue().awaitTermination(STOP_TIMEOUT_SECONDS, TimeUnit.SECONDS);
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        } finally {
            if (volumes != null) volumes.close();
            threads.shutdownNow();
            var _ = loop.shutdownGracefully(0, 1, TimeUnit.SECONDS);
        }
    }
}
