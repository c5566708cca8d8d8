package dev.kelpfs.console;

import dev.kelpfs.admin.Admin;
import dev.kelpfs.admin.Event;
import dev.kelpfs.admin.MasterRpc;
import dev.kelpfs.admin.Members;
import dev.kelpfs.console.bucket.BrowserUploads;
import dev.kelpfs.console.bucket.BucketPages;
import dev.kelpfs.console.bucket.BucketPermissions;
import dev.kelpfs.console.bucket.FolderDownload;
import dev.kelpfs.console.bucket.ObjectCounts;
import dev.kelpfs.console.bucket.ObjectDeletion;
import dev.kelpfs.console.bucket.ObjectList;
import dev.kelpfs.console.bucket.ObjectPages;
import dev.kelpfs.console.bucket.PublicEndpoint;
import dev.kelpfs.console.bucket.RecoveryPages;
import dev.kelpfs.console.bucket.SettingsPage;
import dev.kelpfs.console.bucket.StorageSummary;
import dev.kelpfs.console.bucket.UserStorage;
import dev.kelpfs.console.bucket.Versions;
import dev.kelpfs.console.cluster.ClusterEvents;
import dev.kelpfs.console.cluster.ClusterRequests;
import dev.kelpfs.console.cluster.ClusterWatch;
import dev.kelpfs.console.cluster.DiagnosticsPage;
import dev.kelpfs.console.cluster.EventLog;
import dev.kelpfs.console.cluster.EventPages;
import dev.kelpfs.console.cluster.FlagsPage;
import dev.kelpfs.console.cluster.Measurements;
import dev.kelpfs.console.cluster.OverviewPage;
import dev.kelpfs.console.cluster.ReplicationPage;
import dev.kelpfs.console.cluster.ServersPage;
import dev.kelpfs.console.cluster.VolumesPage;
import dev.kelpfs.console.cluster.WriteChecks;
import dev.kelpfs.console.jobs.Job;
import dev.kelpfs.console.jobs.JobPages;
import dev.kelpfs.console.jobs.Jobs;
import dev.kelpfs.console.jobs.RepairPages;
import dev.kelpfs.console.login.LoginLinks;
import dev.kelpfs.console.login.LoginSessions;
import dev.kelpfs.console.login.LoginThrottle;
import dev.kelpfs.console.page.Page;
import dev.kelpfs.console.table.TablePages;
import dev.kelpfs.console.user.SessionPages;
import dev.kelpfs.console.user.UserPages;
import dev.kelpfs.core.ServerAddress;
import dev.kelpfs.core.tls.ClientTls;
import dev.kelpfs.core.token.ClusterKey;
import dev.kelpfs.core.token.TokenKey;
import dev.kelpfs.filerclient.FilerClientOptions;
import dev.kelpfs.filesystem.FileTree;
import dev.kelpfs.filesystem.RemoteFileTree;
import dev.kelpfs.filesystem.local.LocalFileTree;
import dev.kelpfs.filesystem.local.LocalFiles;
import dev.kelpfs.http.ErrorResponses;
import dev.kelpfs.http.EventLoopHandler;
import dev.kelpfs.http.Routes;
import dev.kelpfs.identity.AccessKey;
import dev.kelpfs.identity.action.IamApi;
import dev.kelpfs.identity.provider.AuthorizationCodeFlow;
import dev.kelpfs.identity.provider.ProviderTokens;
import dev.kelpfs.identity.provider.WebDocuments;
import dev.kelpfs.identity.stored.StoredIdentities;
import dev.kelpfs.rpc.RpcChannels;
import dev.kelpfs.s3.operation.S3Operation;
import dev.kelpfs.serving.AccessControl;
import dev.kelpfs.serving.ResourceFile;
import dev.kelpfs.serving.Server;
import dev.kelpfs.serving.ServerBuilder;
import dev.kelpfs.serving.ServerEnvironment;
import dev.kelpfs.serving.TrustedProxies;
import dev.kelpfs.tables.TableCatalog;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;

/** A running console server. */
public final class ConsoleServer {
    private static final String KIND = "console";
    /** How long a page request waits for the masters. */
    private static final Duration MASTERS_WAIT = Duration.ofSeconds(5);
    /** How long startup waits for the masters, since all servers in a cluster may start at the same time. */
    private static final Duration START_WAIT = Duration.ofMinutes(2);

    private static final int ASSET_SECONDS = 60;

    private final Server server;
    private final Optional<String> loginLink;

    private ConsoleServer(Server server, Optional<String> loginLink) {
        this.server = server;
        this.loginLink = loginLink;
    }

    /**
     * Starts a console for an in-process filer.
     *
     * @throws IOException if the port cannot be bound or the identities cannot be read
     */
    public static ConsoleServer start(ConsoleConfig config, LocalFiles files, ServerEnvironment environment)
            throws IOException {
        return start(config, new LocalFileTree(files.stored()), environment);
    }

    /**
     * Starts a console for remote filers.
     *
     * @param filers filers that share a metadata store, of which the first to respond is used; empty to discover them
     *     through the masters
     * @throws IOException if no filer responds or the port cannot be bound
     */
    public static ConsoleServer start(ConsoleConfig config, List<ServerAddress> filers, ServerEnvironment environment)
            throws IOException {
        ClusterKey calls = new ClusterKey(config.server().security().clusterKey(), environment.clock());
        ClientTls tls =
                new ClientTls(environment.tls().outgoing(), environment.tls().outgoingGrpc(), calls);
        TokenKey reads = new AccessControl(config.server().security(), environment.clock()).volumeReads();
        List<ServerAddress> known = filers;
        if (known.isEmpty()) {
            try (RpcChannels channels = new RpcChannels(environment.rpc(), tls)) {
                known = Members.addresses(
                        new MasterRpc(config.get(ConsoleConfig.MASTERS), channels, environment.ticker(), START_WAIT),
                        "filer",
                        "");
            }
            if (known.isEmpty())
                throw new IOException("no filer is registered with the masters, and the console requires one;"
                        + " start one with weed filer");
        }
        RemoteFileTree remote = RemoteFileTree.connectStored(
                FilerClientOptions.of(known).withTls(tls), id -> reads.sign(id.toString()));
        try {
            return start(config, remote, environment);
        } catch (IOException | RuntimeException e) {
            remote.close();
            throw e;
        }
    }

    private static ConsoleServer start(ConsoleConfig config, FileTree files, ServerEnvironment environment)
            throws IOException {
        StoredIdentities identities = StoredIdentities.open(
                files, config.get(ConsoleConfig.IDENTITIES), environment.clock(), environment.random());
        LoginLinks links = new LoginLinks(environment.clock(), environment.random());
        Server server = Server.start(
                KIND, config.server(), environment, builder -> wire(builder, config, files, identities, links));
        String scheme = environment.tls().http().isPresent() ? "https://" : "http://";
        Optional<String> link = identities
                .get()
                .administrator()
                .map(AccessKey::id)
                .map(links::add)
                .map(token -> scheme + server.address().http() + config.get(ConsoleConfig.URL_PREFIX) + "/login?link="
                        + token);
        return new ConsoleServer(server, link);
    }

    private static void wire(
            ServerBuilder server, ConsoleConfig config, FileTree files, StoredIdentities identities, LoginLinks links)
            throws IOException {
        ServerEnvironment environment = server.environment();
        if (files instanceof AutoCloseable remote) server.addComponent(remote);
        Admin admin = server.addComponent(Admin.connect(
                new Admin.Options(config.get(ConsoleConfig.MASTERS), MASTERS_WAIT, server.clientTls()),
                KIND,
                server.channels(),
                environment.clock(),
                environment.ticker(),
                environment.random()));
        MasterRpc masters = admin.masters();
        ClusterWatch cluster = new ClusterWatch(masters, environment);
        EventLog events = new EventLog(files);
        cluster.onChange((before, now) -> ClusterEvents.between(before, now).forEach(events::add));
        Jobs jobs = new Jobs(
                server,
                config.get(ConsoleConfig.MASTERS),
                job -> events.add(new Event(
                        environment.clock().instant(),
                        job.user(),
                        "",
                        job.command(),
                        job.result().filter(Job.Result::isDone).isPresent() ? "done" : job.lastLine())));
        Measurements measurements = server.addComponent(Measurements.start(
                environment,
                config.get(ConsoleConfig.DIRECTORY).map(directory -> directory.resolve("console-history")),
                new ClusterRequests(masters, server.channels(), cluster)::read,
                cluster::measure));
        ServerDiscovery others = new ServerDiscovery(masters, environment.ticker());
        UserStorage storage = server.addComponent(
                new UserStorage(() -> config.get(ConsoleConfig.GATEWAY).get().or(others::gateway)));
        List<Page> pages = new ArrayList<>();
        Supplier<List<String>> openInterfaces = server.access()::openInterfaces;
        PublicEndpoint endpoint = new PublicEndpoint(storage, config.get(ConsoleConfig.PUBLIC_GATEWAY));
        ObjectCounts counts = new ObjectCounts(storage, environment.ticker());
        pages.add(new OverviewPage(
                        cluster,
                        measurements.history(),
                        context -> StorageSummary.of(context, storage, counts, endpoint),
                        openInterfaces)
                .page());
        pages.add(new ServersPage(cluster, masters).page());
        pages.add(new FlagsPage(cluster, masters, server.channels()).page());
        pages.add(new VolumesPage(cluster).page());
        RepairPages repairs = new RepairPages(masters, () -> cluster.view().masters(), cluster::changed);
        pages.addAll(new JobPages(jobs, repairs::section).all());
        pages.add(repairs.changes());
        ClusterBucketStats stats = new ClusterBucketStats(cluster, files);
        BucketPermissions permissions = new BucketPermissions(files, identities);
        pages.addAll(new BucketPages(storage, stats, permissions, counts, endpoint, openInterfaces).all());
        pages.addAll(new SettingsPage(storage, stats, admin, permissions, openInterfaces).all());
        pages.addAll(new ObjectList(storage, permissions, counts).all());
        pages.add(new ObjectDeletion(storage, counts).page());
        pages.add(new FolderDownload(storage, counts).page());
        Versions versions = new Versions(storage, permissions);
        pages.addAll(versions.all());
        pages.addAll(new ObjectPages(storage, endpoint, permissions, versions).all());
        pages.addAll(new BrowserUploads(storage).all());
        TableCatalog tables = new TableCatalog(files, files.buckets(), environment.clock(), environment.random());
        pages.addAll(new TablePages(tables, storage, endpoint, config.get(ConsoleConfig.CATALOG_PORT)).all());
        pages.addAll(new RecoveryPages(storage, admin, files.buckets()).all());
        ProviderTokens tokens = new ProviderTokens(WebDocuments.online(), environment.clock());
        IamApi iam = new IamApi(
                        files,
                        identities,
                        environment.clock(),
                        environment.random(),
                        config.get(ConsoleConfig.READ_ONLY),
                        S3Operation::kindOf,
                        tokens)
                .withLdap(config.get(ConsoleConfig.LDAP));
        ProviderLogins providers = new ProviderLogins(
                config.get(ConsoleConfig.PROVIDERS),
                new AuthorizationCodeFlow(WebDocuments.online(), tokens),
                iam,
                identities,
                environment.clock());
        int port = config.server().listeners().httpPort();
        LoginSessions sessions = new LoginSessions(
                files,
                identities,
                environment.clock(),
                environment.random(),
                new LoginSessions.Settings(
                        port,
                        config.get(ConsoleConfig.LOGIN)
                                .map(ConsoleConfig.Login::password)
                                .orElse(""),
                        providers));
        UserPages users = new UserPages(iam, storage, endpoint);
        pages.addAll(users.all());
        pages.addAll(new SessionPages(sessions).all());
        pages.add(new SearchPage(storage, users, cluster).page());
        pages.addAll(new ReplicationPage(files).all());
        pages.addAll(new EventPages(events).all());
        pages.add(new DiagnosticsPage(new WriteChecks(files, identities, masters)).page());
        LoginPages logins = new LoginPages(
                sessions,
                new ProviderPages(
                        providers,
                        environment.random(),
                        new ProviderPages.ConsoleLocation(port, config.get(ConsoleConfig.URL_PREFIX))),
                config.get(ConsoleConfig.LDAP).map(_ -> new LdapLogins(iam, identities, environment.clock())),
                links,
                new LoginThrottle(environment.clock()),
                new LoginPages.Administrator(
                        config.get(ConsoleConfig.LOGIN), () -> identities.get().administrator()),
                environment.tls().http().isPresent(),
                session -> server.threads().execute(() -> storage.warmUp(session)));
        Console.Rules rules = new Console.Rules(
                TrustedProxies.of(""), config.get(ConsoleConfig.URL_PREFIX), config.get(ConsoleConfig.READ_ONLY));
        Console console = new Console(
                pages,
                sessions,
                logins,
                (context, result) -> {
                    counts.invalidate();
                    events.add(new Event(
                            context.now(), context.session().user(), context.address(), context.change(), result));
                },
                rules,
                environment.clock());
        Routes.Builder routes = Routes.builder().fallback(EventLoopHandler.blocking(console));
        assets(routes, config.get(ConsoleConfig.URL_PREFIX));
        server.withoutGrpc();
        server.http(routes.build(), options -> options.withErrors(ErrorResponses.plainText()));
        server.listen();
    }

    private static void assets(Routes.Builder routes, String prefix) {
        String uplot = "/META-INF/resources/webjars/uplot/1.6.30/dist/uPlot.";
        Map.of(
                        "console.css",
                        "console.css",
                        "theme.js",
                        "theme.js",
                        "console.js",
                        "console.js",
                        "uploads.js",
                        "uploads.js",
                        "charts.js",
                        "charts.js",
                        "icon.svg",
                        "icon.svg",
                        "uplot.js",
                        uplot + "iife.min.js",
                        "uplot.css",
                        uplot + "min.css")
                .forEach((name, resource) -> {
                    String type = name.endsWith(".js")
                            ? "text/javascript"
                            : name.endsWith(".css") ? "text/css" : "image/svg+xml";
                    routes.named(prefix + "/" + name, "/" + name);
                    new ResourceFile(prefix + "/" + name, type + "; charset=utf-8", ASSET_SECONDS)
                            .addTo(routes, ConsoleServer.class, resource);
                });
    }

    /** Returns the underlying server, which owns the port and lifecycle. */
    public Server server() {
        return server;
    }

    /**
     * Returns a single-use administrator login link, valid for ten minutes; empty if no administrator has an access
     * key.
     */
    public Optional<String> loginLink() {
        return loginLink;
    }
}
