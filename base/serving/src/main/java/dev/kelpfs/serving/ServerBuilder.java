package dev.kelpfs.serving;

import dev.kelpfs.core.ServerAddress;
import dev.kelpfs.core.tls.ClientTls;
import dev.kelpfs.http.ErrorResponses;
import dev.kelpfs.http.EventLoopHandler;
import dev.kelpfs.http.HttpServer;
import dev.kelpfs.http.HttpServerOptions;
import dev.kelpfs.http.ListenAddresses;
import dev.kelpfs.http.PrometheusHandler;
import dev.kelpfs.http.RequestIds;
import dev.kelpfs.http.Routes;
import dev.kelpfs.rpc.RpcChannels;
import dev.kelpfs.rpc.RpcServer;
import dev.kelpfs.rpc.RpcServerOptions;
import io.grpc.BindableService;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import org.slf4j.LoggerFactory;

/**
 * Builds a server: supplies the common facilities, and collects the server's routes, services and components. Confined
 * to the starting thread, except for {@link #address()}, which is thread-safe.
 */
public final class ServerBuilder {
    /** Port names for {@link Server#port}. */
    static final String METRICS = "metrics";

    static final String GRPC = "grpc";
    private static final int MAX_PORT = 65_535;

    private record HttpPort(
            String name, int port, Routes routes, UnaryOperator<HttpServerOptions> options, boolean isRequired) {}

    private final String kind;
    private final ServerSettings settings;
    private final ServerEnvironment environment;
    private final AccessControl access;
    private final RequestIds requestIds;
    private final RpcChannels channels;
    private final ExecutorService threads;
    private final List<BindableService> services = new ArrayList<>();
    private final Set<String> nonBlocking = new HashSet<>();
    private final Set<String> heavy = new HashSet<>();
    private final List<HttpPort> httpPorts = new ArrayList<>();
    private volatile ServerAddress address;
    private boolean hasGrpc = true;
    private String protocol = "HTTP";

    final StopDeadline stop;
    final LoadBalancerDrain drain;
    final List<HttpServer> httpServers = new ArrayList<>();
    /** Components whose ownership passes to the running server. */
    final Deque<AutoCloseable> components = new ArrayDeque<>();

    final Map<String, Integer> ports = new HashMap<>();
    final List<Runnable> onLeave = new ArrayList<>();
    final List<Runnable> onReload = new ArrayList<>();
    final Map<Class<?>, Object> offers = new HashMap<>();

    ServerBuilder(String kind, ServerSettings settings, ServerEnvironment environment) {
        this.kind = kind;
        this.settings = settings;
        this.environment = environment;
        this.stop = new StopDeadline(environment.ticker());
        this.drain = new LoadBalancerDrain(environment.ticker());
        this.access = new AccessControl(settings.security(), environment.clock());
        this.requestIds = new RequestIds(environment.clock(), environment.random());
        this.channels = addComponent(new RpcChannels(environment.rpc(), clientTls()));
        this.threads = Executors.newThreadPerTaskExecutor(Thread.ofVirtual()
                .name("kelp-" + kind.replace(' ', '-') + "-", 0)
                .factory());
        addComponent(threads::shutdownNow);
        this.address = new ServerAddress(
                settings.ip(),
                portOrPlaceholder(settings.listeners().httpPort()),
                portOrPlaceholder(settings.listeners().grpcPort()));
    }

    /** Returns the port, or a valid placeholder if it is 0 (ephemeral and not bound yet). */
    private static int portOrPlaceholder(int port) {
        return port == 0 ? 1 : port;
    }

    public ServerEnvironment environment() {
        return environment;
    }

    /** Returns the white list and token keys, which track configuration reloads. */
    public AccessControl access() {
        return access;
    }

    /** Returns the id generator for requests that have no id. */
    public RequestIds requestIds() {
        return requestIds;
    }

    /** Returns the credentials that this server uses to reach other servers. */
    public ClientTls clientTls() {
        return new ClientTls(environment.tls().outgoing(), environment.tls().outgoingGrpc(), access.clusterKey());
    }

    /** Returns the gRPC channels to other servers. */
    public RpcChannels channels() {
        return channels;
    }

    /**
     * Like {@link #channels}, but with dedicated connections and a dedicated event loop, for messages that must not
     * queue behind other traffic.
     */
    public RpcChannels dedicatedChannels() {
        return addComponent(new RpcChannels(addComponent(environment.rpc().withOwnLoop()), clientTls()));
    }

    /** Returns an executor that runs each task on a virtual thread and interrupts them all on shutdown. */
    public ExecutorService threads() {
        return threads;
    }

    /** Returns this server's address. The ports are final once {@link #listen} has returned. */
    public ServerAddress address() {
        return address;
    }

    /** Returns whether a port with the given name is open. */
    public boolean hasPort(String name) {
        return ports.containsKey(name);
    }

    /** Returns the bound port with the given name. Only valid after {@link #listen} has returned. */
    public int port(String name) {
        return Objects.requireNonNull(ports.get(name), name);
    }

    /**
     * Adds a component to be closed with the server. Components are closed in reverse order, so a component may depend
     * on those added before it.
     */
    public <T extends AutoCloseable> T addComponent(T component) {
        components.push(component);
        return component;
    }

    /** Adds a gRPC service. */
    public void grpc(BindableService service) {
        services.add(service);
    }

    /** Disables the gRPC port, for servers whose clients never use gRPC. */
    public void withoutGrpc() {
        hasGrpc = false;
    }

    /**
     * Records the port of a non-HTTP server that opens its own listener.
     *
     * @param name the protocol name, for logging
     */
    public void opened(String name, int port) {
        protocol = name;
        ports.put("", port);
    }

    String protocol() {
        return protocol;
    }

    /**
     * Declares gRPC methods that never block and therefore run on the event loop, by full name such as
     * {@code master_pb.Seaweed/Assign}.
     */
    public void nonBlocking(Set<String> methods) {
        nonBlocking.addAll(methods);
    }

    /** Declares CPU-bound gRPC methods, by full name. */
    public void heavy(Set<String> methods) {
        heavy.addAll(methods);
    }

    /**
     * Sets the routes of the HTTP port, each of which must be listed in {@link HttpPermissions}. Errors are JSON, and
     * every response has a request id.
     */
    public void http(Routes routes) {
        http(routes, UnaryOperator.identity());
    }

    /** Like {@link #http(Routes)}, but with customized options. */
    public void http(Routes routes, UnaryOperator<HttpServerOptions> options) {
        httpPorts.add(new HttpPort("", settings.listeners().httpPort(), routes, options, true));
    }

    /**
     * Adds another HTTP port on the same addresses, using the same certificate by default.
     *
     * @param name the port's name for {@link Server#port}
     */
    public void http(String name, int port, Routes routes, UnaryOperator<HttpServerOptions> options) {
        httpPorts.add(new HttpPort(name, port, routes, options, true));
    }

    /** Like {@link #http(String, int, Routes, UnaryOperator)}, but only logs a warning if the port cannot be bound. */
    public void httpIfFree(String name, int port, Routes routes, UnaryOperator<HttpServerOptions> options) {
        httpPorts.add(new HttpPort(name, port, routes, options, false));
    }

    /** Exposes a component to other servers in the process, which look it up by type with {@link Server#offered}. */
    public <T> void offer(Class<T> type, T component) {
        offers.put(type, component);
    }

    /** Registers the action that deregisters this server. It runs at most once, when shutdown begins. */
    public void onLeave(Runnable action) {
        onLeave.add(action);
    }

    /**
     * Returns the check to run for each readiness probe. It also fails once the server has {@linkplain Server#leave
     * left}, after which the ports stay open until load balancers have noticed.
     *
     * @param problem supplies the reason why the running server is not ready, or empty if it is
     */
    public Supplier<Optional<String>> readiness(Supplier<Optional<String>> problem) {
        return () -> drain.probe(problem);
    }

    /** Declares how long this server keeps serving after shutdown begins. The grace period is extended to cover it. */
    public void preStopDelay(Duration time) {
        stop.extendForDelay(time);
    }

    /** Adds an action to run on SIGHUP. The white list and keys are reloaded automatically. */
    public void onReload(Runnable action) {
        onReload.add(action);
    }

    /**
     * Opens the gRPC, HTTP and metrics ports. Components added after this call are closed before the ports are, which
     * is the right order for components that end streams or deregister the server.
     *
     * @return the server's address with the bound ports
     * @throws IOException if a port cannot be bound; the message names it
     */
    public ServerAddress listen() throws IOException {
        Listeners listeners = settings.listeners();
        if (hasGrpc) ports.put(GRPC, listenGrpc(listeners));
        for (HttpPort each : httpPorts) {
            HttpServer http;
            try {
                http = listenHttp(listeners.bindHost(), each);
            } catch (IOException e) {
                if (each.isRequired) throw e;
                LoggerFactory.getLogger(ServerBuilder.class)
                        .warn(
                                "starting without the {}, because port {} is unavailable: {}",
                                each.name,
                                each.port,
                                Objects.requireNonNullElse(e.getCause(), e).getMessage());
                continue;
            }
            ports.put(each.name, http.port());
            if (!each.name.isEmpty()) continue;
            if (listeners.localSocket().isPresent())
                listeners.localSocket().get().open(http, environment.disk());
        }
        if (listeners.metricsPort().isPresent()) {
            ports.put(
                    METRICS,
                    listenMetrics(
                            listeners.metricsHost(), listeners.metricsPort().getAsInt()));
        }
        int port = ports.getOrDefault("", address.httpPort());
        int defaultGrpcPort = Math.min(port + ServerAddress.GRPC_PORT_OFFSET, MAX_PORT);
        address = new ServerAddress(settings.ip(), port, ports.getOrDefault(GRPC, defaultGrpcPort));
        return address;
    }

    private int listenGrpc(Listeners listeners) throws IOException {
        services.add(new RequestTotalsService(settings.ip(), environment.metrics()));
        services.add(environment.flags()::service);
        List<InetSocketAddress> addresses = ListenAddresses.of(listeners.bindHost(), listeners.grpcPort());
        RpcServerOptions options = RpcServerOptions.on(addresses)
                .withAdditionalAddresses(ListenAddresses.additionalLoopback(addresses))
                .withNonBlocking(nonBlocking)
                .withHeavy(heavy)
                .withTls(environment.tls().grpc())
                .withInterceptor(new RpcGuard(access, environment.ticker()))
                .withMaxMessageBytes(RpcPermissions::maxMessageBytes);
        for (BindableService service : services) {
            service.bindService()
                    .getMethods()
                    .forEach(method ->
                            RpcPermissions.of(method.getMethodDescriptor().getFullMethodName()));
        }
        RpcServer started = RpcServer.start(
                environment.rpc(), options, services, () -> requestIds.next().toString());
        addComponent(() -> started.close(stop.remaining()));
        return started.port();
    }

    private HttpServer listenHttp(String host, HttpPort port) throws IOException {
        List<InetSocketAddress> addresses = ListenAddresses.of(host, port.port);
        HttpServerOptions options = HttpServerOptions.on(addresses)
                .withAdditionalAddresses(ListenAddresses.additionalLoopback(addresses))
                .withErrors(ErrorResponses.json())
                .withTls(environment.tls().http())
                .withObserver(new RequestIdHeader(requestIds, ""))
                .withAllowedOrigins(settings.security().origins()::contains);
        HttpServer started =
                HttpServer.start(environment.http(), port.options.apply(options), access.guarded(kind, port.routes));
        httpServers.add(started);
        return closeOnStop(started);
    }

    private int listenMetrics(String host, int port) throws IOException {
        Routes routes = Routes.builder()
                .get("/metrics", EventLoopHandler.blocking(new PrometheusHandler(environment.metrics())))
                .build();
        return closeOnStop(HttpServer.start(
                        environment.http(), HttpServerOptions.on(ListenAddresses.of(host, port)), routes))
                .port();
    }

    private HttpServer closeOnStop(HttpServer started) {
        addComponent(() -> started.close(stop.remaining()));
        return started;
    }
}
