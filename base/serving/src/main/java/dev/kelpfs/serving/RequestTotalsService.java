package dev.kelpfs.serving;

import dev.kelpfs.rpc.TextMethod;
import io.grpc.BindableService;
import io.grpc.ManagedChannel;
import io.grpc.ServerServiceDefinition;
import io.prometheus.metrics.model.registry.PrometheusRegistry;
import java.time.Duration;

/** Exposes a process's {@link RequestTotals} on the gRPC port of each of its servers. */
public final class RequestTotalsService implements BindableService {
    private static final TextMethod READ = new TextMethod("kelp_pb.Requests", "Read");
    /** Identifies this process on its host. */
    private static final String PROCESS = ProcessHandle.current().pid() + "-"
            + ProcessHandle.current()
                    .info()
                    .startInstant()
                    .map(start -> Long.toString(start.toEpochMilli()))
                    .orElse("0");

    private final String process;
    private final PrometheusRegistry registry;

    /**
     * Creates the service.
     *
     * @param host the server's host, included because process ids are not unique across hosts
     */
    RequestTotalsService(String host, PrometheusRegistry registry) {
        this.process = host + "-" + PROCESS + "-" + System.identityHashCode(registry);
        this.registry = registry;
    }

    @Override
    public ServerServiceDefinition bindService() {
        return READ.bind(() -> RequestTotals.of(process, registry).text());
    }

    /**
     * Fetches the totals from a server.
     *
     * @throws io.grpc.StatusRuntimeException if the call times out, or the peer is a SeaweedFS server
     * @throws IllegalArgumentException if the response cannot be parsed
     */
    public static RequestTotals fetch(ManagedChannel server, Duration timeout) {
        return RequestTotals.parse(READ.call(server, timeout));
    }
}
