package dev.kelpfs.benchmarks.harness;

import com.google.protobuf.ByteString;
import com.google.protobuf.UnsafeByteOperations;
import dev.kelpfs.core.FileId;
import dev.kelpfs.core.ServerAddress;
import dev.kelpfs.core.Ticker;
import dev.kelpfs.rpc.RpcChannels;
import dev.kelpfs.rpc.RpcRuntime;
import dev.kelpfs.rpc.RpcServer;
import dev.kelpfs.rpc.RpcServerOptions;
import dev.kelpfs.rpc.StreamingResponse;
import dev.kelpfs.testkit.Seed;
import dev.kelpfs.testkit.TestDirectory;
import dev.kelpfs.wire.volume.CopyFileRequest;
import dev.kelpfs.wire.volume.CopyFileResponse;
import dev.kelpfs.wire.volume.VolumeCopyRequest;
import dev.kelpfs.wire.volume.VolumeCopyResponse;
import dev.kelpfs.wire.volume.VolumeDeleteRequest;
import dev.kelpfs.wire.volume.VolumeServerGrpc;
import io.grpc.stub.StreamObserver;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;

/**
 * Compares copying a 1 GiB volume between volume servers with a gRPC stream of the same size whose data is discarded.
 */
final class VolumeCopyBenchmark {
    private static final int FILE_BYTES = 1 << 20;
    private static final int FILES = 1024;

    private VolumeCopyBenchmark() {}

    /** Times for one round, in seconds. */
    record Times(double copy, double stream) {}

    /** Sends the same 1 MiB buffer repeatedly. */
    private static final class PlainSource extends VolumeServerGrpc.VolumeServerImplBase {
        private final CopyFileResponse piece;

        PlainSource(byte[] content) {
            ByteString bytes = UnsafeByteOperations.unsafeWrap(content);
            this.piece = CopyFileResponse.newBuilder().setFileContent(bytes).build();
        }

        @Override
        public void copyFile(CopyFileRequest request, StreamObserver<CopyFileResponse> out) {
            StreamingResponse<CopyFileResponse> response = new StreamingResponse<>(out);
            Thread.ofVirtual().start(() -> {
                try {
                    for (int i = 0; i < FILES; i++) response.send(piece);
                    out.onCompleted();
                } catch (IOException e) {
                    out.onError(e);
                }
            });
        }
    }

    static List<Times> measure(Path weed, int rounds, Ticker ticker) throws IOException, InterruptedException {
        byte[] content = Seed.announced("bench repair").bytes(FILE_BYTES);
        try (ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor();
                RpcRuntime runtime = RpcRuntime.start(1, threads);
                RpcChannels channels = new RpcChannels(runtime);
                RpcServer plain = RpcServer.start(
                        runtime,
                        RpcServerOptions.on(List.of(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0))),
                        List.of(new PlainSource(content)),
                        () -> "bench");
                HttpFiles http = new HttpFiles();
                TestDirectory directory = TestDirectory.create("bench-repair");
                ReplicaServers servers = ReplicaServers.start(http, weed, directory)) {
            HttpFiles.Range range =
                    http.assign(servers.master().address(), FILES, "&writableVolumeCount=1&collection=big");
            for (FileId id : range.ids()) http.store(range.url(), id, content);
            boolean isOnFirst =
                    range.url().equals(HttpFiles.hostPort(servers.first().address()));
            ServerAddress source = address(isOnFirst ? servers.first() : servers.second());
            ServerAddress target = address(isOnFirst ? servers.second() : servers.first());
            ServerAddress local = new ServerAddress("127.0.0.1", plain.port(), plain.port());
            List<Times> times = new ArrayList<>();
            for (int round = 0; round <= rounds; round++) {
                BackedMemory.preTouch((long) FILES * FILE_BYTES);
                long start = ticker.nanos();
                Iterator<CopyFileResponse> pieces = VolumeServerGrpc.newBlockingStub(channels.to(local))
                        .copyFile(CopyFileRequest.getDefaultInstance());
                while (pieces.hasNext()) pieces.next();
                double stream = ticker.since(start).toNanos() / 1e9;
                start = ticker.nanos();
                VolumeServerGrpc.VolumeServerBlockingStub stub = VolumeServerGrpc.newBlockingStub(channels.to(target));
                Iterator<VolumeCopyResponse> progress = stub.volumeCopy(VolumeCopyRequest.newBuilder()
                        .setVolumeId(range.first().volume().bits())
                        .setSourceDataNode(source.withBothPorts())
                        .build());
                while (progress.hasNext()) progress.next();
                if (round > 0) times.add(new Times(ticker.since(start).toNanos() / 1e9, stream));
                stub.volumeDelete(VolumeDeleteRequest.newBuilder()
                        .setVolumeId(range.first().volume().bits())
                        .build());
            }
            return times;
        }
    }

    private static ServerAddress address(MeasuredServers.Process server) {
        return ServerAddress.parse(HttpFiles.hostPort(server.address()));
    }
}
