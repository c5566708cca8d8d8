package dev.kelpfs.benchmarks.scenarios;

import dev.kelpfs.core.ServerAddress;
import dev.kelpfs.core.Ticker;
import dev.kelpfs.disk.DiskFile;
import dev.kelpfs.disk.ForwardingDisk;
import dev.kelpfs.disk.ForwardingFile;
import dev.kelpfs.disk.real.RealDisk;
import dev.kelpfs.http.HttpRuntime;
import dev.kelpfs.rpc.RpcRuntime;
import dev.kelpfs.serving.Listeners;
import dev.kelpfs.serving.Server;
import dev.kelpfs.serving.ServerEnvironment;
import dev.kelpfs.volume.DataDirectorySettings;
import dev.kelpfs.volume.VolumeServer;
import dev.kelpfs.volume.VolumeServerConfig;
import io.prometheus.metrics.model.registry.PrometheusRegistry;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.time.InstantSource;
import java.util.List;
import java.util.OptionalInt;
import java.util.concurrent.Executors;

/** A standalone volume server without a master. Runs in a separate process. */
public final class ColdServer {

    /** Read strategy. */
    enum Reads {
        /** The regular server: event loops serve cached data, and other threads block on disk I/O. */
        DEFAULT,
        /** The event loops block on disk I/O. */
        INLINE
    }

    private ColdServer() {}

    /**
     * Runs until killed.
     *
     * @param args read strategy, HTTP port, gRPC port, directory
     */
    public static void main(String[] args) throws IOException, InterruptedException {
        String host = args[0];
        int port = Integer.parseInt(args[1]);
        boolean inline = Reads.valueOf(args[2]) == Reads.INLINE;
        VolumeServerConfig config = VolumeServerConfig.defaults(
                        host, List.of(DataDirectorySettings.of(Path.of(args[3]))))
                .with(VolumeServerConfig.MASTERS, List.of())
                .withListeners(
                        new Listeners(host, port, port + ServerAddress.GRPC_PORT_OFFSET, host, OptionalInt.empty()));
        int cores = Runtime.getRuntime().availableProcessors();
        ServerEnvironment environment = new ServerEnvironment(
                InstantSource.system(),
                Ticker.system(),
                new SecureRandom(),
                new ForwardingDisk(RealDisk.create(), file -> inline ? new InlineFile(file) : new ForwardingFile(file)),
                HttpRuntime.start(cores, InstantSource.system(), Ticker.system()),
                RpcRuntime.start(1, Executors.newVirtualThreadPerTaskExecutor()),
                new PrometheusRegistry(),
                reason -> System.exit(1));
        try (Server server = VolumeServer.start(config, environment)) {
            System.out.println("cold server ready on " + server.address().http());
            Thread.currentThread().join();
        }
    }

    /** Turns non-blocking reads into blocking ones. */
    private static final class InlineFile extends ForwardingFile {
        InlineFile(DiskFile delegate) {
            super(delegate);
        }

        @Override
        public int readNow(ByteBuffer target, long offset) throws IOException {
            return read(target, offset);
        }
    }
}
