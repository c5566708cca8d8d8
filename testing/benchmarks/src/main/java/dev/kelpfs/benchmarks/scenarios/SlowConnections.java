package dev.kelpfs.benchmarks.scenarios;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.kelpfs.benchmarks.runner.HttpFiles;
import dev.kelpfs.benchmarks.runner.Options;
import dev.kelpfs.benchmarks.runner.Run;
import dev.kelpfs.benchmarks.runner.Scenario;
import dev.kelpfs.benchmarks.runner.Unit;
import dev.kelpfs.benchmarks.runner.Workspace;
import dev.kelpfs.core.Ticker;
import dev.kelpfs.testkit.Seed;
import dev.kelpfs.testkit.net.SlowClientBehavior;
import dev.kelpfs.testkit.net.SlowClients;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.util.List;

/** The memory of {@code weed server} with thousands of slow clients, and the latency that another client sees. */
final class SlowConnections implements Scenario {
    private final int clients;
    private final int seconds;

    SlowConnections(Options options) {
        clients = options.number("clients", 5_000, 1, 50_000);
        seconds = options.number("seconds", 15, 1, 600);
    }

    @Override
    public void prepare(Run run) {
        for (SlowClientBehavior behavior : SlowClientBehavior.values()) {
            run.eachRound(() -> {
                try (Workspace workspace = run.workspace().nested()) {
                    measure(run, workspace, behavior);
                }
            });
        }
    }

    private void measure(Run run, Workspace workspace, SlowClientBehavior behavior) throws Exception {
        InetSocketAddress metrics = workspace.reserve();
        Servers.BlobStore store = Servers.combined(workspace, "-metricsPort=" + metrics.getPort());
        HttpFiles http = workspace.http();
        InetSocketAddress volume = store.volume().address();
        List<String> ids = http.assign(store.master().address(), clients + 4, "");
        http.put(volume, ids.get(0), new Seed(1).bytes(100_000));
        http.put(volume, ids.get(1), new Seed(2).bytes(5_000_000));
        http.put(
                volume,
                ids.get(2),
                "text/plain",
                "the same words again and again ".repeat(100_000).getBytes(UTF_8));
        List<String> bare = ids.stream().limit(4).map(path -> path.substring(1)).toList();
        SlowClients slow = workspace.own(SlowClients.open(
                volume, clients, behavior.opening(bare.get(0), bare.get(1), bare.get(2), bare.get(3)), 'x'));

        long heap = 0;
        long buffers = 0;
        long resident = 0;
        double slowestRead = 0;
        for (long start = Ticker.system().nanos(); Ticker.system().since(start).toSeconds() < seconds; ) {
            slowestRead = Math.max(slowestRead, Run.seconds(() -> http.get(volume, ids.getFirst())));
            String exposition = new String(http.get(metrics, "/metrics"), UTF_8);
            heap = Math.max(heap, value(exposition, "jvm_memory_used_bytes{area=\"heap\"} "));
            buffers = Math.max(buffers, value(exposition, "kelp_http_buffer_bytes "));
            resident = Math.max(resident, store.volume().residentBytes());
        }
        run.megabytes(behavior + ", heap", heap);
        run.megabytes(behavior + ", buffers", buffers);
        run.megabytes(behavior + ", resident memory", resident);
        run.record(behavior + ", slowest other read", Unit.SECONDS, slowestRead);
        run.record(behavior + ", clients disconnected", Unit.COUNT, slow.ended());
    }

    private static long value(String exposition, String name) throws IOException {
        String line = exposition
                .lines()
                .filter(each -> each.startsWith(name))
                .findFirst()
                .orElseThrow(() -> new IOException("the server does not export the metric " + name));
        return (long) Double.parseDouble(line.substring(name.length()));
    }
}
