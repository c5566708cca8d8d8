package dev.kelpfs.cli.server;

import dev.kelpfs.cli.command.Command;
import dev.kelpfs.cli.command.ExitCode;
import dev.kelpfs.cli.command.Invocation;
import dev.kelpfs.cli.command.ProcessContext;
import dev.kelpfs.cli.command.StartException;
import dev.kelpfs.cli.logging.Severity;
import dev.kelpfs.core.KelpVersion;
import dev.kelpfs.core.PeriodicTask;
import dev.kelpfs.filer.cluster.Cluster;
import dev.kelpfs.filerclient.FilerException;
import dev.kelpfs.flags.Flag;
import dev.kelpfs.flags.FlagTable;
import dev.kelpfs.http.HttpRuntime;
import dev.kelpfs.namespace.changelog.MetadataUnavailableException;
import dev.kelpfs.rpc.ProcessFlags;
import dev.kelpfs.rpc.RpcRuntime;
import dev.kelpfs.serving.ServerEnvironment;
import io.prometheus.metrics.model.registry.PrometheusRegistry;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.FutureTask;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Runs one process's servers and their shared resources: event loops, virtual threads and metrics. Servers stop in
 * reverse start order; if one fails to start, those already started are stopped. Not thread-safe, except for
 * {@link #fail}.
 */
final class ServerProcess implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(ServerProcess.class);

    /** Maximum number of HTTP event loops. On machines with more cores, the event loops are not the bottleneck. */
    private static final int MAX_HTTP_LOOPS = 32;

    private static final int RPC_LOOPS = 2;
    private static final Duration STOP_POLL_INTERVAL = Duration.ofSeconds(2);
    private static final Duration FILER_TIMEOUT = Duration.ofMinutes(10);

    private static final Pattern FLAG = Pattern.compile("(?<![\\w./-])-([a-zA-Z][\\w.]*\\w)");

    private final ProcessContext context;
    private final Command command;
    private final ServerConfiguration configuration;
    private final String whiteList;
    private final ProcessFlags flags;
    private final ConfigurationReloader reloader;
    /** True if this process can receive SIGHUP. */
    private final boolean receivesHup;

    private final Cluster cluster = new Cluster();
    private final DiskSupervisor disks;
    private final PeriodicTask heapGrowth;
    /** The components in start order. */
    private final List<RunningComponent> components = new ArrayList<>();

    private final AtomicBoolean failed = new AtomicBoolean();
    private final FutureTask<Runtimes> runtimes;

    /**
     * Set when a stop is requested after a successful start. Stays false after a failed start, so that shutdown
     * messages do not follow the error.
     */
    private boolean stoppingAfterStart;

    /** Runtimes shared by all servers in the process. */
    private record Runtimes(HttpRuntime http, RpcRuntime rpc, PrometheusRegistry metrics) {}

    /**
     * Creates the process without blocking. A background thread creates the event loops while the caller reads flags
     * and prepares directories. {@link #close} shuts the loops down even if no server was started.
     */
    private ServerProcess(
            ProcessContext context,
            Command command,
            ServerConfiguration configuration,
            String whiteList,
            ProcessFlags flags) {
        this.flags = flags;
        this.context = context;
        this.command = command;
        this.configuration = configuration;
        this.whiteList = whiteList;
        this.reloader = new ConfigurationReloader(configuration, whiteList, context.ticker());
        this.disks = new DiskSupervisor(context, reloader);
        this.heapGrowth = HeapGrowth.task(context.ticker());
        this.receivesHup = context.signals().install(reloader::run);
        this.runtimes = new FutureTask<>(() -> runtimes(context));
        Thread.ofPlatform().name("kelp-start").start(runtimes);
    }

    /** Starts a command's servers, and blocks until a stop is requested and they have shut down. */
    static ExitCode run(Servers servers, Invocation invocation) throws StartException {
        String memory = invocation.global().text("memory");
        if (!memory.isEmpty() && !memory.equals(System.getProperty("kelp.memory.requested"))) {
            throw new StartException(
                    "-memory takes effect only on the command line of the weed launcher; pass it there, or set KELP_MEMORY");
        }
        ServerConfiguration configuration = ServerConfiguration.read(
                invocation, servers.files(), servers.roles().of(invocation.flags()));
        Command command = invocation.command();
        ServerSetup setup = new ServerSetup(invocation, configuration.initial(), configuration.protection());
        try (ServerProcess process = new ServerProcess(
                invocation.context(),
                command,
                configuration,
                setup.whiteList(),
                ReportedFlags.of(command.name(), invocation))) {
            // Validate all settings before starting any server, so that an invalid flag for one server does not leave
            // another server's files behind.
            process.start(components(servers, setup));
            return process.awaitStop();
        }
    }

    static List<Component> components(Servers servers, ServerSetup setup) throws StartException {
        try {
            return servers.components().of(setup);
        } catch (IllegalArgumentException e) {
            throw new StartException(String.valueOf(e.getMessage()), e);
        }
    }

    /**
     * Links the native disk functions in the background while flags and settings are being read, because that is the
     * slowest startup step.
     */
    @SuppressWarnings("ReturnValueIgnored") // The supplier is called only to initialize the disk early.
    static void warmUp(ProcessContext context) {
        Thread.ofPlatform()
                .name("kelp-disk-start")
                .daemon()
                .start(() -> context.disk().get());
    }

    private static Runtimes runtimes(ProcessContext context) {
        ExecutorService handlers = Executors.newThreadPerTaskExecutor(
                Thread.ofVirtual().name("kelp-rpc-handler-", 0).factory());
        int httpLoops = Math.clamp(cores(), 1, MAX_HTTP_LOOPS);
        Runtimes created = new Runtimes(
                HttpRuntime.start(httpLoops, context.clock(), context.ticker()),
                RpcRuntime.start(Math.min(RPC_LOOPS, cores()), handlers),
                new PrometheusRegistry());
        ProcessMetrics.register(created.metrics(), created.http());
        return created;
    }

    private Runtimes awaitRuntimes() {
        try {
            return runtimes.get();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IllegalStateException("interrupted while creating event loops", e);
        } catch (ExecutionException e) {
            throw new IllegalStateException("failed to create event loops", e.getCause());
        }
    }

    /**
     * Starts the components in order. If there is a filer that shares its database with others, this also keeps it and
     * its gateways running, and returns only once a stop is requested.
     */
    private void start(List<Component> all) throws StartException {
        logBanner();
        // Without the launcher, the heap belongs to whatever started this server.
        if (System.getProperty("kelp.memory") != null) heapGrowth.start();
        for (Component component : all) {
            components.add(
                    component.disk().isPresent()
                            ? disks.add(component, environment(component))
                            : new RunningComponent(component, cluster, reloader, environment(component)));
        }
        for (int i = 0; i < components.size(); i++) {
            RunningComponent next = components.get(i);
            if (next.component().disk().isPresent()) {
                if (!disks.start()) return;
                continue;
            }
            if (next.component().standby().isPresent()) {
                runWithFailover(next, components.subList(i + 1, components.size()));
                return;
            }
            try {
                if (!awaitMetadata() || !startOnceFilerResponds(next)) return;
            } catch (IOException | IllegalArgumentException failure) {
                throw startFailure(next.component(), failure);
            }
        }
    }

    /**
     * Starts a component. A gateway waits for its filers, which may be starting too, whose names may not resolve yet,
     * and which may lose their quorum meanwhile.
     *
     * @return false if a stop was requested first
     */
    private boolean startOnceFilerResponds(RunningComponent component) throws IOException {
        long startNanos = context.ticker().nanos();
        try {
            do {
                try {
                    component.start();
                    return true;
                } catch (FilerException | MetadataUnavailableException e) {
                    boolean isOverdue = context.ticker().since(startNanos).compareTo(FILER_TIMEOUT) > 0;
                    boolean isRejected = e instanceof FilerException failure && !failure.isUnanswered();
                    if (isRejected || isOverdue) throw e;
                }
            } while (!context.signals().awaitStop(STOP_POLL_INTERVAL));
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
        return false;
    }

    /**
     * Waits until the filer in this process, if one has started, can serve its gateways. The filer logs what it is
     * waiting for.
     *
     * @return false if a stop was requested first
     */
    private boolean awaitMetadata() {
        try {
            while (!cluster.awaitMetadata(STOP_POLL_INTERVAL)) {
                if (context.signals().awaitStop(Duration.ofMillis(1))) return false;
            }
            return true;
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return false;
        }
    }

    private ServerEnvironment environment(Component component) {
        Runtimes shared = awaitRuntimes();
        return new ServerEnvironment(
                context.clock(),
                context.ticker(),
                context.random().get(),
                context.disk().get(),
                shared.http(),
                shared.rpc(),
                shared.metrics(),
                configuration.tls(component.role()),
                flags,
                this::fail);
    }

    private StartException startFailure(Component component, Exception failure) {
        String reason = rename(String.valueOf(failure.getMessage()), component.role(), command.flags());
        return new StartException("failed to start the " + component.kind() + ": " + reason, failure);
    }

    /**
     * Rewrites the flag names in a server's message to match the running command. For example, a volume server's
     * {@code -port} becomes {@code -volume.port} in {@code weed server}.
     *
     * @param role the server's role, which is the flag prefix
     * @param flags the running command's flags
     */
    static String rename(String message, String role, FlagTable flags) {
        Set<String> known = flags.flags().stream().map(Flag::name).collect(Collectors.toSet());
        return FLAG.matcher(message).replaceAll(found -> {
            String prefixed = role + "." + found.group(1);
            return known.contains(found.group(1)) || !known.contains(prefixed) ? found.group() : "-" + prefixed;
        });
    }

    private void runWithFailover(RunningComponent filer, List<RunningComponent> gateways) throws StartException {
        try (FilerFailover failover = new FilerFailover(filer, gateways, context.ticker(), this::startFailure)) {
            failover.start();
            do {
                failover.check();
            } while (!context.signals().awaitStop(FilerFailover.INTERVAL));
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    /** Logs the startup banner. Called only after validation, so that an invalid setting produces just one log line. */
    private void logBanner() throws StartException {
        String memory = System.getProperty("kelp.memory");
        LOG.info(
                "weed {}: {}, Java {}, {} cores{}",
                command.name(),
                KelpVersion.full(),
                Runtime.version(),
                cores(),
                memory == null ? "" : ", " + memory + " MiB of memory");
        configuration.logUnprotectedPorts(whiteList);
        if (!receivesHup) {
            LOG.warn("SIGHUP is ignored because this server was started with nohup: changes to the white list,"
                    + " keys, certificates and new volumes require a restart. Start it with setsid or as a service"
                    + " to reload on SIGHUP");
        }
    }

    /** Blocks until a stop is requested. {@link #close} then stops the servers. */
    private ExitCode awaitStop() {
        try {
            context.signals().awaitStop();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
        LOG.info("stopping");
        stoppingAfterStart = true;
        return failed.get() ? ExitCode.FAILED : ExitCode.OK;
    }

    /** Stops the process after a fatal server error. May be called from any thread. */
    private void fail(String reason) {
        LOG.error(Severity.FATAL_MARKER, reason);
        failed.set(true);
        context.signals().stop();
    }

    @Override
    public void close() {
        reloader.close();
        heapGrowth.close();
        disks.stop();
        components.reversed().forEach(RunningComponent::stopCompanions);
        // A volume server keeps serving for a few seconds after leaving the cluster. Have the master step down first,
        // in case the process is killed during that delay.
        if (stoppingAfterStart) {
            cluster.leave();
            disks.leave();
        }
        // Not in the cluster's order: a filer that was on standby has started after its gateways.
        for (RunningComponent running : components.reversed()) {
            running.stop();
            running.component().standby().ifPresent(StandbyFiler::close);
        }
        disks.close();
        Runtimes shared = awaitRuntimes();
        shared.rpc().close();
        shared.http().close();
        if (stoppingAfterStart) LOG.info("stopped");
    }

    private static int cores() {
        return Runtime.getRuntime().availableProcessors();
    }
}
