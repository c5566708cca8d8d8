package dev.kelpfs.cli.server;

import dev.kelpfs.admin.ServerRpc;
import dev.kelpfs.admin.health.FilerGroupHealth;
import dev.kelpfs.cli.command.ProcessContext;
import dev.kelpfs.cli.command.StartException;
import dev.kelpfs.cli.server.DiskServers.Placement;
import dev.kelpfs.core.PeriodicTask;
import dev.kelpfs.core.ServerAddress;
import dev.kelpfs.rpc.RpcChannels;
import dev.kelpfs.serving.ForwardedPorts;
import dev.kelpfs.serving.Server;
import dev.kelpfs.serving.ServerEnvironment;
import dev.kelpfs.serving.ServerSettings;
import io.prometheus.metrics.model.registry.PrometheusRegistry;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.BooleanSupplier;

/**
 * Runs the {@link DiskServers}, and forwards the well-known ports of the master and the filer to a disk that works.
 * Confined to the thread that starts and stops the process.
 */
final class DiskSupervisor implements AutoCloseable {
    private static final Duration POLL_INTERVAL = Duration.ofMillis(100);

    /** How long a start waits for a disk that hangs, and for the last filer to become a voter. */
    private static final Duration PATIENCE = Duration.ofSeconds(60);

    /** How long a start waits for the filers to elect a leader, which may first have to replay its log. */
    private static final Duration LEADER_TIMEOUT = Duration.ofMinutes(10);

    private final ProcessContext context;
    private final ConfigurationReloader reloader;
    private final Map<Integer, DiskMember> members = new TreeMap<>();
    private final Map<Integer, PrometheusRegistry> metrics = new HashMap<>();
    private final List<Placement> placements = new ArrayList<>();

    /** The servers behind each pair of well-known ports. */
    private final Map<ServerSettings, Map<DiskMember, ServerAddress>> shared = new LinkedHashMap<>();

    private final Map<RunningComponent, ServerEnvironment> filers = new LinkedHashMap<>();
    private final List<Runnable> routes = new CopyOnWriteArrayList<>();
    private final List<ForwardedPorts> ports = new ArrayList<>();
    private final PeriodicTask routing;
    private boolean hasStarted;

    DiskSupervisor(ProcessContext context, ConfigurationReloader reloader) {
        this.context = context;
        this.reloader = reloader;
        this.routing = new PeriodicTask(
                "forwarding ports",
                Thread.ofVirtual().name("kelp-disk-routes").factory(),
                context.ticker(),
                POLL_INTERVAL,
                () -> routes.forEach(Runnable::run));
    }

    /** Takes charge of a server that is placed on a disk. The caller stops it after {@link #stop}. */
    RunningComponent add(Component component, ServerEnvironment environment) {
        Placement placement = component.disk().orElseThrow();
        int number = placement.group().number();
        DiskMember member = members.computeIfAbsent(
                number,
                _ -> new DiskMember(placement.layout(), placement.group(), environment.disk(), context.ticker()));
        // The servers of different disks have metrics of the same names.
        PrometheusRegistry registry =
                metrics.computeIfAbsent(number, _ -> number == 0 ? environment.metrics() : new PrometheusRegistry());
        RunningComponent running = new RunningComponent(
                component,
                member.cluster,
                reloader,
                environment.withMetrics(registry).withFatal(member::fail));
        member.components.add(running);
        placements.add(placement);
        placement
                .sharedPorts()
                .ifPresent(settings -> shared.computeIfAbsent(settings, _ -> new LinkedHashMap<>())
                        .put(member, placement.address()));
        if (component.role().equals(FilerCommand.ROLE)) filers.put(running, environment);
        return running;
    }

    /**
     * Starts the servers of all usable disks unless that has happened, and waits until the filers can serve.
     *
     * @return false if a stop was requested first
     * @throws StartException if any disk fails on the first start, or too many on a later one, or the filers elect no leader
     */
    boolean start() throws StartException {
        if (hasStarted) return true;
        hasStarted = true;
        members.values().forEach(DiskMember::start);
        long startNanos = context.ticker().nanos();
        boolean isRunning = await(() -> members.values().stream().allMatch(member -> member.firstStart.isDone())
                || (isOverdue(startNanos) && hasQuorum()));
        if (!isRunning) return false;
        List<String> failures = new ArrayList<>();
        for (DiskMember member : members.values())
            member.firstStart.getNow(Optional.empty()).ifPresent(reason -> failures.add(member + ": " + reason));
        if (!hasQuorum() || (placements.getFirst().layout().isNew() && !failures.isEmpty()))
            throw new StartException("failed to start on too many disks: " + String.join("; ", failures));
        if (!filers.isEmpty() && !awaitFilers(startNanos)) return false;
        try {
            for (Map.Entry<ServerSettings, Map<DiskMember, ServerAddress>> each : shared.entrySet())
                forward(each.getKey(), each.getValue());
        } catch (IOException e) {
            throw new StartException(String.valueOf(e.getMessage()), e);
        }
        routing.start();
        placements.forEach(placement -> placement.whenStarted().run());
        return true;
    }

    private boolean awaitFilers(long startNanos) throws StartException {
        BooleanSupplier hasTimedOut = () -> context.ticker().since(startNanos).compareTo(LEADER_TIMEOUT) > 0;
        if (!await(() -> hasTimedOut.getAsBoolean() || areFilersReady(isOverdue(startNanos)))) return false;
        if (!hasTimedOut.getAsBoolean() || areFilersReady(true)) return true;
        throw new StartException("the filers on the disks elected no leader in " + LEADER_TIMEOUT.toMinutes()
                + " minutes; mount at least two of the first three disks with their data");
    }

    private boolean isOverdue(long startNanos) {
        return context.ticker().since(startNanos).compareTo(PATIENCE) > 0;
    }

    private boolean await(BooleanSupplier condition) {
        try {
            while (!condition.getAsBoolean()) {
                if (context.signals().awaitStop(POLL_INTERVAL)) return false;
            }
            return true;
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return false;
        }
    }

    private boolean hasQuorum() {
        return members.values().stream().anyMatch(DiskMember::isServing)
                && shared.values().stream()
                        .allMatch(servers -> servers.keySet().stream()
                                        .filter(DiskMember::isServing)
                                        .count()
                                > DiskLayout.METADATA_DISKS / 2);
    }

    /** Returns whether the filers have a leader and, unless that takes too long, every running filer votes. */
    private boolean areFilersReady(boolean isOverdue) {
        List<Server> running = filers.keySet().stream()
                .flatMap(filer -> filer.server().stream())
                .toList();
        if (running.isEmpty()) return false;
        try (RpcChannels channels = new RpcChannels(
                filers.values().iterator().next().rpc(), running.getFirst().clientTls())) {
            FilerGroupHealth health = FilerGroupHealth.fetch(
                    new ServerRpc(channels),
                    running.stream().map(Server::address).toList());
            long voters = health.members().stream()
                    .filter(member -> member.isVoter() && !member.isDown())
                    .count();
            return health.leader().isPresent() && (voters >= running.size() || isOverdue);
        }
    }

    private void forward(ServerSettings settings, Map<DiskMember, ServerAddress> servers) throws IOException {
        ForwardedPorts forwarded =
                ForwardedPorts.open(settings, servers.values().iterator().next());
        ports.add(forwarded);
        reloader.add(forwarded::updateSecurity, () -> {});
        // Changing the target closes all connections, so keep it for as long as it works.
        Runnable route = () -> {
            List<ServerAddress> serving = servers.entrySet().stream()
                    .filter(server -> server.getKey().isServing())
                    .map(Map.Entry::getValue)
                    .toList();
            if (!serving.isEmpty() && !serving.contains(forwarded.target())) forwarded.setTarget(serving.getFirst());
        };
        route.run();
        routes.add(route);
    }

    /** Stops supervising, so that no server is restarted any more. */
    void stop() {
        members.values().forEach(DiskMember::close);
    }

    /** Deregisters all servers, which keep serving. */
    void leave() {
        members.values().forEach(member -> member.cluster.leave());
    }

    /** Releases the well-known ports. */
    @Override
    public void close() {
        routing.close();
        ports.forEach(ForwardedPorts::close);
    }
}
