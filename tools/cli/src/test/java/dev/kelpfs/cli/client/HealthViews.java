package dev.kelpfs.cli.client;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.kelpfs.admin.Admin;
import dev.kelpfs.admin.MasterRpc;
import dev.kelpfs.admin.health.Health;
import dev.kelpfs.admin.health.HealthMetrics;
import dev.kelpfs.admin.health.Problem;
import dev.kelpfs.admin.health.Problem.Check;
import dev.kelpfs.console.cluster.ClusterWatch;
import dev.kelpfs.core.ServerAddress;
import dev.kelpfs.core.Ticker;
import dev.kelpfs.core.tls.ClientTls;
import dev.kelpfs.rpc.RpcChannels;
import dev.kelpfs.serving.ServerEnvironment;
import dev.kelpfs.shell.Shell;
import dev.kelpfs.shell.ShellContext;
import dev.kelpfs.shell.command.ProgressScreen;
import dev.kelpfs.testkit.Await;
import io.prometheus.metrics.model.registry.PrometheusRegistry;
import io.prometheus.metrics.model.snapshots.GaugeSnapshot;
import io.prometheus.metrics.model.snapshots.MetricSnapshot;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.io.PrintStream;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.time.Duration;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** Compares what {@code cluster.check}, the console and the metrics report about one cluster. */
final class HealthViews {
    private static final Duration LEADER_TIMEOUT = Duration.ofMillis(200);
    private static final List<String> STATUSES = List.of("healthy", "warning", "critical");

    private record View(String status, Set<String> failedChecks) {}

    private HealthViews() {}

    /** Waits until all three report the same checks as failed, including the given one, with the same status. */
    static void assertAllReport(InProcessCluster cluster, Check check) throws Exception {
        assertAllReport(cluster.masterAddress(), cluster.channels(), cluster.environment(), check);
    }

    static void assertAllReport(ServerAddress master, RpcChannels channels, ServerEnvironment environment, Check check)
            throws Exception {
        MasterRpc masters = new MasterRpc(List.of(master), channels, Ticker.system(), LEADER_TIMEOUT);
        PrometheusRegistry registry = new PrometheusRegistry();
        registry.register(new HealthMetrics(masters, Ticker.system()));
        ClusterWatch console = new ClusterWatch(masters, environment);
        List<View> views = new ArrayList<>();
        try {
            Await.until("all views report " + check, Await.MAX_TIMEOUT, () -> {
                views.clear();
                views.addAll(List.of(shell(master, channels), console(console), metrics(registry)));
                return Set.copyOf(views).size() == 1
                        && views.getFirst().failedChecks.contains(check.label());
            });
        } catch (AssertionError e) {
            throw new AssertionError("cluster.check, the console and the metrics report " + views, e);
        }
        assertThat(views.getFirst().status).isNotEqualTo("healthy");
    }

    private static View shell(ServerAddress master, RpcChannels channels) throws IOException, InterruptedException {
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        PrintStream ignored = new PrintStream(OutputStream.nullOutputStream());
        ShellContext context = new ShellContext(
                new ByteArrayInputStream("cluster.check -o=json".getBytes(UTF_8)),
                new PrintStream(out, true),
                ignored,
                false,
                Path.of("unused"),
                "test",
                Ticker.system(),
                new ProgressScreen(ignored, () -> false, Ticker.system()),
                new SecureRandom(),
                InstantSource.system());
        boolean passed =
                new Shell(new Admin.Options(List.of(master), LEADER_TIMEOUT, ClientTls.NONE), context, channels).run();
        if (passed) return new View("healthy", Set.of());
        JsonNode json = new JsonMapper().readTree(out.toString(UTF_8));
        return new View(
                json.path("status").asString(""),
                json.path("failedChecks").valueStream().map(JsonNode::asString).collect(Collectors.toSet()));
    }

    private static View console(ClusterWatch console) {
        console.changed();
        Health health = console.view().health();
        return new View(
                health.worst().map(Problem.Severity::label).orElse("healthy"),
                health.problems().stream()
                        .map(problem -> problem.check().label())
                        .collect(Collectors.toSet()));
    }

    private static View metrics(PrometheusRegistry registry) {
        String status = "unknown";
        Set<String> failed = new HashSet<>();
        for (MetricSnapshot metric : registry.scrape()) {
            for (var point : ((GaugeSnapshot) metric).getDataPoints()) {
                String name = metric.getMetadata().getName();
                if (name.equals("kelp_health_status")) status = STATUSES.get((int) point.getValue());
                if (name.equals("kelp_health_problems") && point.getValue() > 0)
                    failed.add(point.getLabels().get("check"));
            }
        }
        return new View(status, failed);
    }
}
