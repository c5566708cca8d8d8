package dev.kelpfs.cli.sync;

import dev.kelpfs.cli.command.InvalidArgumentsException;
import dev.kelpfs.cli.command.Invocation;
import dev.kelpfs.cli.command.OutputFormat;
import dev.kelpfs.cli.command.ProcessContext;
import dev.kelpfs.cli.command.ToolRun;
import dev.kelpfs.core.Ticker;
import dev.kelpfs.core.json.JsonObject;
import dev.kelpfs.core.json.JsonText;
import dev.kelpfs.flags.Flag;
import dev.kelpfs.flags.FlagValues;
import dev.kelpfs.http.EventLoopHandler;
import dev.kelpfs.http.HttpRuntime;
import dev.kelpfs.http.HttpServer;
import dev.kelpfs.http.HttpServerOptions;
import dev.kelpfs.http.ListenAddresses;
import dev.kelpfs.http.PrometheusHandler;
import dev.kelpfs.http.Routes;
import dev.kelpfs.shell.command.Progress;
import dev.kelpfs.sync.follow.Follower;
import dev.kelpfs.sync.follow.FollowerStatus;
import dev.kelpfs.sync.follow.FollowerStatus.FailedPath;
import io.prometheus.metrics.model.registry.PrometheusRegistry;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;
import java.util.stream.Collectors;

/** Shared run loop of the commands that follow changes: runs until stopped and reports progress as metrics or JSON. */
final class FollowerRun {
    private static final Duration REPORT_PERIOD = Duration.ofSeconds(10);
    private static final Duration POLL_INTERVAL = Duration.ofMillis(500);
    /** How long a stopping command may take to apply the remaining changes. */
    private static final Duration STOP_TIMEOUT = Duration.ofSeconds(15);

    private static final int MAX_LISTED_PATHS = 10;
    private static final int MAX_MEBIBYTES = 1 << 20;

    static final List<Flag> FLAGS = List.of(
            Flag.integer("maxMBps", 0, "bandwidth limit in MiB/s, per direction; 0 means unlimited"),
            Flag.integer("metricsPort", 0, "port for the Prometheus /metrics endpoint; 0 disables it"),
            Flag.text("metricsIp", "", "bind address for the metrics port; defaults to all interfaces"),
            OutputFormat.FLAG);

    static final Flag TIME_AGO =
            Flag.duration("timeAgo", "0s", "start from changes this long ago instead of the saved offset");

    private FollowerRun() {}

    /** Returns the start time that {@link #TIME_AGO} selects, if any. */
    static Optional<Instant> from(Invocation invocation) {
        Duration timeAgo = invocation.flags().duration(TIME_AGO.name());
        return timeAgo.isZero()
                ? Optional.empty()
                : Optional.of(invocation.context().clock().instant().minus(timeAgo));
    }

    /** Returns the {@code -maxMBps} limit in bytes per second; 0 means unlimited. */
    static long bytesPerSecond(FlagValues flags) throws InvalidArgumentsException {
        return flags.integer("maxMBps", 0, MAX_MEBIBYTES, InvalidArgumentsException::new) << 20;
    }

    /**
     * Blocks until the process is signaled to stop.
     *
     * @param followers the followers in this process
     * @return false if any path is missing or stale on the target, or changes from before the stop are still pending
     * @throws IOException if the metrics port cannot be opened
     */
    static boolean untilStopped(Invocation invocation, ToolRun tool, List<? extends Follower> followers)
            throws IOException, InvalidArgumentsException, InterruptedException {
        Supplier<List<FollowerStatus>> status =
                () -> followers.stream().map(Follower::status).toList();
        ProcessContext context = invocation.context();
        boolean isJson = OutputFormat.of(invocation) == OutputFormat.JSON;
        long port = invocation.flags().integer("metricsPort", 0, 65_535, InvalidArgumentsException::new);
        try (HttpRuntime http = port == 0 ? null : HttpRuntime.start(1, context.clock(), context.ticker());
                HttpServer metrics =
                        http == null ? null : serve(http, invocation.flags().text("metricsIp"), (int) port, status)) {
            status.get().forEach(follower -> tool.printMessage("following " + follower.name()));
            if (metrics != null) tool.printMessage("serving metrics on port " + metrics.port());
            Thread printing = Thread.ofVirtual()
                    .start(isJson ? () -> print(context, status) : () -> showInitialCopy(invocation, status));
            Thread reporting = Thread.ofVirtual().start(new FollowerReports(invocation, tool, followers)::run);
            context.signals().install(() -> {});
            context.signals().awaitStop();
            printing.interrupt();
            reporting.interrupt();
            boolean isCaughtUp = catchUp(context.ticker(), tool, followers);
            return hasNoFailures(tool, status.get()) && isCaughtUp;
        }
    }

    /** Waits for the changes that were made before the stop, and returns whether all have been applied. */
    private static boolean catchUp(Ticker ticker, ToolRun tool, List<? extends Follower> followers)
            throws InterruptedException {
        Set<Follower> caughtUp = ConcurrentHashMap.newKeySet();
        List<Thread> waiting = followers.stream()
                .map(follower -> Thread.ofVirtual().start(() -> {
                    try {
                        if (follower.catchUp()) caughtUp.add(follower);
                    } catch (IOException e) {
                        tool.printMessage(follower.status().name() + ": " + e.getMessage());
                    } catch (InterruptedException e) {
                        Thread.currentThread().interrupt();
                    }
                }))
                .toList();
        long start = ticker.nanos();
        for (Thread each : waiting) {
            if (!each.join(STOP_TIMEOUT.minus(ticker.since(start)))) each.interrupt();
        }
        List<? extends Follower> behind = followers.stream()
                .filter(follower -> !caughtUp.contains(follower))
                .toList();
        for (Follower follower : behind)
            tool.printMessage(
                    follower.status().name() + ": stopped before all changes were copied; the next run resumes");
        return behind.isEmpty();
    }

    /** Returns whether all paths were replicated. Prints any failed paths as the command's final output. */
    private static boolean hasNoFailures(ToolRun tool, List<FollowerStatus> all) {
        List<FollowerStatus> incomplete =
                all.stream().filter(follower -> follower.failed() > 0).toList();
        for (FollowerStatus follower : incomplete) {
            tool.printMessage(
                    follower.name() + ": " + follower.failed() + " paths are missing or stale on the target, including "
                            + follower.examples().stream()
                                    .limit(MAX_LISTED_PATHS)
                                    .map(path -> path.path() + " (" + path.reason() + ")")
                                    .collect(Collectors.joining("; ")));
        }
        return incomplete.isEmpty();
    }

    private static HttpServer serve(HttpRuntime http, String host, int port, Supplier<List<FollowerStatus>> status)
            throws IOException {
        PrometheusRegistry registry = new PrometheusRegistry();
        FollowerMetrics.register(registry, status);
        Routes routes = Routes.builder()
                .get("/metrics", EventLoopHandler.blocking(new PrometheusHandler(registry)))
                .build();
        return HttpServer.start(http, HttpServerOptions.on(ListenAddresses.of(host, port)), routes);
    }

    private static void print(ProcessContext context, Supplier<List<FollowerStatus>> status) {
        try {
            while (true) {
                status.get().forEach(follower -> context.out().println(json(follower)));
                context.out().flush();
                context.ticker().sleep(REPORT_PERIOD);
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    /**
     * Shows the progress of the initial copy, which may take days. Afterwards, followers lag too little to need a
     * progress display.
     */
    private static void showInitialCopy(Invocation invocation, Supplier<List<FollowerStatus>> status) {
        List<FollowerStatus> now = status.get();
        if (now.stream().noneMatch(FollowerStatus::isFirstCopy)) return;
        try (Progress progress = invocation.progress("copying existing files", "entries")) {
            for (; now.stream().anyMatch(FollowerStatus::isFirstCopy); now = status.get()) {
                progress.setItemsDone(
                        now.stream().mapToLong(FollowerStatus::applied).sum());
                invocation.context().ticker().sleep(POLL_INTERVAL);
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    static String json(FollowerStatus status) {
        return JsonObject.of(json -> json.put("source", status.source())
                .put("target", status.target())
                .put("directory", status.directory())
                .put("applied", status.applied())
                .put("pending", status.pending())
                .put("failedPaths", status.failed())
                .raw(
                        "failures",
                        JsonText.array(status.examples().stream()
                                .map(FollowerRun::json)
                                .toList()))
                .put("lagSeconds", status.lag().toSeconds())
                .put("offsetNs", status.offsetNanos())
                .put("waitsFor", status.problem())
                .put("paused", status.isPaused()));
    }

    private static String json(FailedPath failed) {
        return JsonObject.of(json ->
                json.put("path", failed.path()).put("reason", failed.reason()).put("attempts", failed.attempts()));
    }
}
