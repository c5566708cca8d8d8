package dev.kelpfs.s3;

import static java.util.Map.entry;

import dev.kelpfs.client.ClientOptions;
import dev.kelpfs.client.ClusterReadiness;
import dev.kelpfs.client.ClusterVolumeMap;
import dev.kelpfs.client.KelpClient;
import dev.kelpfs.core.PeriodicTask;
import dev.kelpfs.core.ServerAddress;
import dev.kelpfs.core.tls.ClientTls;
import dev.kelpfs.filerclient.FilerClientOptions;
import dev.kelpfs.filesystem.FileTree;
import dev.kelpfs.filesystem.GatewayCredentials;
import dev.kelpfs.filesystem.RemoteFileTree;
import dev.kelpfs.filesystem.encryption.KeySource;
import dev.kelpfs.filesystem.encryption.ObjectKeys;
import dev.kelpfs.filesystem.kms.KeyManagement;
import dev.kelpfs.filesystem.local.LocalFileTree;
import dev.kelpfs.filesystem.local.LocalFiles;
import dev.kelpfs.filesystem.quota.QuotaFileTree;
import dev.kelpfs.http.BlockingHandler;
import dev.kelpfs.http.EventLoopHandler;
import dev.kelpfs.http.HttpException;
import dev.kelpfs.http.Response;
import dev.kelpfs.http.Routes;
import dev.kelpfs.identity.AccessKey;
import dev.kelpfs.identity.action.IamApi;
import dev.kelpfs.identity.provider.ProviderTokens;
import dev.kelpfs.identity.provider.WebDocuments;
import dev.kelpfs.identity.stored.StoredIdentities;
import dev.kelpfs.s3.acl.AclRequests;
import dev.kelpfs.s3.encryption.Encryption;
import dev.kelpfs.s3.event.OriginFileTree;
import dev.kelpfs.s3.lifecycle.ExpirationHeader;
import dev.kelpfs.s3.lifecycle.LifecycleHandlers;
import dev.kelpfs.s3.lifecycle.LifecycleRun;
import dev.kelpfs.s3.limit.RequestLimits;
import dev.kelpfs.s3.limit.UploadLimits;
import dev.kelpfs.s3.listing.ListingHandlers;
import dev.kelpfs.s3.listing.VersionListing;
import dev.kelpfs.s3.monitoring.AccessLogs;
import dev.kelpfs.s3.monitoring.AuditLog;
import dev.kelpfs.s3.monitoring.AuditTargets;
import dev.kelpfs.s3.monitoring.BucketSizes;
import dev.kelpfs.s3.monitoring.LoggingHandlers;
import dev.kelpfs.s3.monitoring.Monitor;
import dev.kelpfs.s3.monitoring.RejectedRequests;
import dev.kelpfs.s3.multipart.Completion;
import dev.kelpfs.s3.multipart.MultipartHandlers;
import dev.kelpfs.s3.multipart.PartCopy;
import dev.kelpfs.s3.multipart.PartWriter;
import dev.kelpfs.s3.multipart.UploadListings;
import dev.kelpfs.s3.notification.Deliveries;
import dev.kelpfs.s3.notification.EventTarget;
import dev.kelpfs.s3.notification.NotificationHandlers;
import dev.kelpfs.s3.notification.NotificationStreams;
import dev.kelpfs.s3.notification.TopicCalls;
import dev.kelpfs.s3.notification.Topics;
import dev.kelpfs.s3.object.AttributeHandler;
import dev.kelpfs.s3.object.BatchDeletion;
import dev.kelpfs.s3.object.CopyHandler;
import dev.kelpfs.s3.object.DeleteHandler;
import dev.kelpfs.s3.object.ObjectHandlers;
import dev.kelpfs.s3.object.ObjectTree;
import dev.kelpfs.s3.object.ObjectWriter;
import dev.kelpfs.s3.object.RenameHandler;
import dev.kelpfs.s3.object.RestoreHandler;
import dev.kelpfs.s3.object.TagHandlers;
import dev.kelpfs.s3.object.UploadAttributes;
import dev.kelpfs.s3.operation.S3Handler;
import dev.kelpfs.s3.operation.S3Operation;
import dev.kelpfs.s3.protocol.S3Error;
import dev.kelpfs.s3.setting.AclHandlers;
import dev.kelpfs.s3.setting.Authorizer;
import dev.kelpfs.s3.setting.BucketHandlers;
import dev.kelpfs.s3.setting.BucketSettings;
import dev.kelpfs.s3.setting.BucketTagHandlers;
import dev.kelpfs.s3.setting.CorsHandlers;
import dev.kelpfs.s3.setting.EncryptionHandlers;
import dev.kelpfs.s3.setting.FixedSettings;
import dev.kelpfs.s3.setting.LockHandlers;
import dev.kelpfs.s3.setting.PolicyHandlers;
import dev.kelpfs.s3.setting.PublicAccessHandlers;
import dev.kelpfs.s3.setting.QuotaHandlers;
import dev.kelpfs.s3.setting.VersioningHandlers;
import dev.kelpfs.s3.signature.Authenticator;
import dev.kelpfs.s3.signature.FormSignatures;
import dev.kelpfs.s3.signature.SignedTargets;
import dev.kelpfs.s3.table.TableContext;
import dev.kelpfs.s3.table.TableGateway;
import dev.kelpfs.s3.website.WebsiteHandlers;
import dev.kelpfs.s3.website.WebsiteRequests;
import dev.kelpfs.serving.Server;
import dev.kelpfs.serving.ServerBuilder;
import dev.kelpfs.serving.ServerEnvironment;
import dev.kelpfs.tables.TableCatalog;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.function.Supplier;

/** A running S3 gateway. */
public final class S3Server implements AutoCloseable {
    private static final List<String> HEALTH = List.of("/status", "/healthz");

    private final Server server;
    private final StoredIdentities identities;

    private S3Server(Server server, StoredIdentities identities) {
        this.server = server;
        this.identities = identities;
    }

    /**
     * Starts a gateway backed by a filer in this process.
     *
     * @throws IOException if a port cannot be bound or the identities cannot be read
     */
    public static S3Server start(S3Config config, LocalFiles files, ServerEnvironment environment) throws IOException {
        LocalFiles local = config.get(S3Config.ENCRYPTS_DATA) ? files.withEncryption() : files;
        FileTree tree = wrap(new LocalFileTree(local.stored()), config);
        StoredIdentities identities =
                StoredIdentities.open(tree, config.get(S3Config.IDENTITIES), environment.clock(), environment.random());
        return new S3Server(
                Server.start("S3 gateway", config.server(), environment, server -> {
                    BucketSizes.register(
                            environment.metrics(), server.channels(), files.masters(), environment.ticker());
                    wire(server, config, tree, identities, Optional.of(files), files.readiness());
                }),
                identities);
    }

    /**
     * Starts a gateway backed by remote filers and registers it with the masters.
     *
     * @param filers filers that serve the same namespace; the first to respond is used
     * @throws IOException if no filer responds, a port cannot be bound or the identities cannot be read
     */
    public static S3Server start(S3Config config, List<ServerAddress> filers, ServerEnvironment environment)
            throws IOException {
        GatewayCredentials credentials = new GatewayCredentials(config.server(), environment);
        ClientTls tls = credentials.tls();
        FilerClientOptions options = credentials.options(filers);
        RemoteFileTree remote = RemoteFileTree.connectStored(
                config.get(S3Config.ENCRYPTS_DATA) ? options.withEncryptedData() : options, credentials::readToken);
        FileTree tree = wrap(remote, config);
        try {
            StoredIdentities identities = StoredIdentities.open(
                    tree, config.get(S3Config.IDENTITIES), environment.clock(), environment.random());
            return new S3Server(
                    Server.start("S3 gateway", config.server(), environment, server -> {
                        credentials.follow(server);
                        server.addComponent(remote);
                        BucketSizes.register(
                                environment.metrics(), server.channels(), remote.masters(), environment.ticker());
                        KelpClient probeClient =
                                server.addComponent(KelpClient.connect(ClientOptions.of(remote.masters())
                                        .withSingleAttempt()
                                        .withTls(tls)));
                        wire(
                                server,
                                config,
                                tree,
                                identities,
                                Optional.empty(),
                                new ClusterReadiness(probeClient, server.channels(), environment.ticker()));
                        ClientOptions masters =
                                ClientOptions.of(remote.masters()).withTls(tls);
                        server.addComponent(ClusterVolumeMap.follow(
                                masters, "s3", server.address().withBothPorts(), server.channels()));
                    }),
                    identities);
        } catch (IOException | RuntimeException e) {
            remote.close();
            throw e;
        }
    }

    private static FileTree wrap(FileTree files, S3Config config) {
        FileTree own = new S3FileTree(files);
        int mode = config.get(S3Config.FILE_MODE);
        FileTree cached = new BucketCacheTree(mode == FileModeTree.DEFAULT_MODE ? own : new FileModeTree(own, mode));
        return new QuotaFileTree(new OriginFileTree(cached));
    }

    /**
     * Assembles the gateway.
     *
     * @param localFiles the files of an in-process filer, if any
     * @param readiness returns the reason why the cluster cannot serve object data, or empty if it is ready
     */
    private static void wire(
            ServerBuilder server,
            S3Config config,
            FileTree files,
            StoredIdentities identities,
            Optional<LocalFiles> localFiles,
            Supplier<Optional<String>> readiness)
            throws IOException {
        ObjectTree tree = new ObjectTree(
                files, server.environment().clock(), server.environment().random());
        Authenticator authenticator = new Authenticator(
                new CurrentKeys(identities),
                server.environment().clock(),
                new SignedTargets(
                        config.get(S3Config.SIGNED_HOST), config.get(S3Config.HOSTS), name -> isBucket(tree, name)));
        Optional<KeyManagement> keys = config.get(S3Config.ENCRYPTION)
                .service()
                .map(service -> server.addComponent(
                        KeyManagement.start(service, server.environment().ticker())));
        Encryption encryption = new Encryption(new ObjectKeys(
                files,
                config.get(S3Config.ENCRYPTION),
                keys,
                server.environment().clock(),
                server.environment().random()));
        // Filers must learn of changed keys before any client encrypts through this gateway.
        if (!config.get(S3Config.ENCRYPTION).equals(KeySource.FILER))
            server.addComponent(new PeriodicTask(
                            "recording the key settings",
                            Thread.ofVirtual().name("kelp-s3-keys").factory(),
                            server.environment().ticker(),
                            Duration.ofMinutes(1),
                            encryption::announceKeys)
                    .startImmediately());
        Authorizer access = new Authorizer(
                tree,
                server.environment().clock(),
                request -> S3Listeners.isSecure(server, request, config.get(S3Config.HTTPS)),
                identities);
        BucketSettings settings = new BucketSettings(tree);
        Topics topics = new Topics(files, identities, server.environment().clock());
        RequestLimits limits = RequestLimits.open(files);
        UploadLimits uploads =
                new UploadLimits(config.get(S3Config.CONCURRENT_UPLOAD_BYTES), config.get(S3Config.CONCURRENT_UPLOADS));
        Optional<AuditLog> audit = config.get(S3Config.AUDIT)
                .map(auditSettings -> server.addComponent(AuditTargets.start(
                        auditSettings,
                        server.environment().disk(),
                        server.environment().clock(),
                        config.server().ip())));
        AccessLogs accessLogs = server.addComponent(AccessLogs.start(
                tree,
                new UploadAttributes(
                        tree, new AclRequests(identities), server.environment().clock()),
                encryption,
                server.environment().clock(),
                server.environment().ticker(),
                server.environment().random()));
        Monitor monitor = new Monitor(
                server.environment().metrics(),
                server.environment().ticker(),
                audit,
                List.of(
                        accessLogs,
                        server.addComponent(RejectedRequests.start(
                                files, server.environment().clock()))));
        CorsHandlers cors = new CorsHandlers(settings, config.get(S3Config.ALLOWED_ORIGINS));
        server.addComponent(LifecycleRun.start(
                tree, server.environment().clock(), server.environment().ticker(), config.get(S3Config.LIFECYCLE_DAY)));
        BucketHandlers buckets = new BucketHandlers(
                tree, identities, server.environment().clock(), config.get(S3Config.DELETES_FULL_BUCKETS));
        Map<S3Operation, S3Handler> handlers =
                new EnumMap<>(objectHandlers(tree, identities, buckets, access, encryption, server.environment()));
        handlers.putAll(settingHandlers(tree, settings, cors, identities, topics, config.get(S3Config.EVENTS)));
        handlers.putAll(versionHandlers(tree, settings, server.environment()));
        handlers.putAll(fixedSettingHandlers(new FixedSettings(settings)));
        handlers.putAll(new EncryptionHandlers(settings, encryption).all());
        handlers.putAll(new WebsiteHandlers(settings).all());
        NotificationStreams streams =
                new NotificationStreams(settings, files, server.environment().ticker());
        handlers.put(S3Operation.LISTEN_BUCKET_NOTIFICATION, streams::listen);
        handlers.put(S3Operation.HEAD_BUCKET, call -> CatalogListener.announce(server, buckets.head(call)));
        TableGateway tables = new TableGateway(new TableContext(
                new TableCatalog(
                        files,
                        files.buckets(),
                        server.environment().clock(),
                        server.environment().random()),
                tree,
                encryption,
                identities,
                authenticator,
                access,
                limits,
                uploads,
                request -> S3Gateway.isOpen(identities, server.access(), request),
                request -> CatalogListener.s3Endpoint(server, config, request),
                config.get(S3Config.CATALOG).resolve(config.get(S3Config.TABLE_BUCKETS)),
                server.environment().clock()));
        S3Gateway.Services services = new S3Gateway.Services(
                config.get(S3Config.HOSTS),
                limits,
                uploads,
                new LongRunningRequests(
                        config.get(S3Config.KEEP_ALIVE_INTERVAL),
                        new S3Errors(server.requestIds(), config.get(S3Config.HOSTS))),
                server.requestIds(),
                monitor,
                config.get(S3Config.CREATES_BUCKETS) ? buckets::createIfMissing : (bucket, owner) -> {},
                tree,
                new WebsiteRequests(config.get(S3Config.WEBSITE_HOSTS), tree, access::isSecure),
                iamCalls(config, files, identities, authenticator, access, topics, server.environment()),
                tables);
        server.addComponent(identities
                .keyUsage()
                .startFlushing(server.address().http(), server.environment().ticker()));
        S3Gateway gateway = new S3Gateway(identities, services, authenticator, access, cors, handlers, server.access());
        Optional<SmallRequests.InProcessStorage> memory =
                localFiles.map(local -> new SmallRequests.InProcessStorage(local, config.get(S3Config.HOSTS), tree));
        Supplier<Optional<String>> probe = server.readiness(readiness);
        BlockingHandler all = new MinioPaths(tree, config.get(S3Config.HOSTS), request -> ready(files, probe), gateway);
        Routes.Builder routes =
                Routes.builder().fallback(new SmallRequests(all, limits, config.get(S3Config.PROXIES), memory));
        HEALTH.forEach(path -> routes.get(path, exchange -> exchange.respond(Response.of(200))));
        routes.get("/readyz", EventLoopHandler.blocking(request -> ready(files, probe)));
        for (String bucket : config.get(S3Config.BUCKETS)) buckets.createIfMissing(bucket);
        for (String bucket : config.get(S3Config.TABLE_BUCKETS)) tables.createIfMissing(bucket);
        CatalogListener.startMaintenance(server, config, tables);
        S3Listeners.listen(
                server,
                config,
                gateway::catalog,
                new S3Listeners.RequestObserver(server.requestIds(), limits, accessLogs),
                routes.build());
        // Added last so that the notification streams close before the listeners, which wait for open responses.
        server.addComponent(streams);
        // Must follow listen(), which determines the server's address.
        server.addComponent(Deliveries.start(
                files,
                config.get(S3Config.EVENTS),
                server.address().http(),
                server.environment().ticker()));
    }

    /** Handles a readiness probe. The gateway is ready only if both the filer and the object data are reachable. */
    private static Response ready(FileTree files, Supplier<Optional<String>> readiness) {
        Optional<String> problem = readiness.get();
        if (problem.isPresent()) throw new HttpException(503, problem.get());
        try {
            files.find(files.buckets());
            return Response.of(200);
        } catch (IOException e) {
            throw new HttpException(503, "the filer is not responding");
        }
    }

    private static boolean isBucket(ObjectTree tree, String name) {
        try {
            return tree.findBucket(name).isPresent();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static Optional<IamCalls> iamCalls(
            S3Config config,
            FileTree files,
            StoredIdentities identities,
            Authenticator authenticator,
            Authorizer access,
            Topics topics,
            ServerEnvironment environment) {
        IamApi.Access iamAccess = config.get(S3Config.IAM);
        if (iamAccess == IamApi.Access.NONE) return Optional.empty();
        IamApi api = new IamApi(
                        files,
                        identities,
                        environment.clock(),
                        environment.random(),
                        iamAccess == IamApi.Access.READS,
                        S3Operation::kindOf,
                        new ProviderTokens(WebDocuments.online(), environment.clock()))
                .withLdap(config.get(S3Config.LDAP));
        return Optional.of(new IamCalls(api, new TopicCalls(topics), authenticator, access));
    }

    private static Map<S3Operation, S3Handler> settingHandlers(
            ObjectTree tree,
            BucketSettings settings,
            CorsHandlers cors,
            StoredIdentities identities,
            Topics topics,
            EventTarget.Factory events) {
        AclHandlers acls = new AclHandlers(settings, tree, new AclRequests(identities));
        PolicyHandlers policies = new PolicyHandlers(settings);
        BucketTagHandlers tags = new BucketTagHandlers(settings);
        QuotaHandlers quota = new QuotaHandlers(settings);
        LifecycleHandlers lifecycle = new LifecycleHandlers(settings);
        PublicAccessHandlers publicAccess = new PublicAccessHandlers(settings);
        LoggingHandlers logging = new LoggingHandlers(tree, settings);
        NotificationHandlers notifications = new NotificationHandlers(settings, tree.files(), topics, events);
        return Map.ofEntries(
                entry(S3Operation.GET_PUBLIC_ACCESS_BLOCK, publicAccess::block),
                entry(S3Operation.PUT_PUBLIC_ACCESS_BLOCK, publicAccess::putBlock),
                entry(S3Operation.DELETE_PUBLIC_ACCESS_BLOCK, publicAccess::deleteBlock),
                entry(S3Operation.GET_BUCKET_OWNERSHIP, publicAccess::ownership),
                entry(S3Operation.PUT_BUCKET_OWNERSHIP, publicAccess::putOwnership),
                entry(S3Operation.DELETE_BUCKET_OWNERSHIP, publicAccess::deleteOwnership),
                entry(S3Operation.GET_BUCKET_LOGGING, logging::get),
                entry(S3Operation.PUT_BUCKET_LOGGING, logging::put),
                entry(S3Operation.GET_BUCKET_NOTIFICATION, notifications::get),
                entry(S3Operation.PUT_BUCKET_NOTIFICATION, notifications::put),
                entry(S3Operation.GET_BUCKET_LIFECYCLE, lifecycle::get),
                entry(S3Operation.PUT_BUCKET_LIFECYCLE, lifecycle::put),
                entry(S3Operation.DELETE_BUCKET_LIFECYCLE, lifecycle::delete),
                entry(S3Operation.GET_BUCKET_ACL, acls::getBucketAcl),
                entry(S3Operation.PUT_BUCKET_ACL, acls::putBucketAcl),
                entry(S3Operation.GET_OBJECT_ACL, acls::getObjectAcl),
                entry(S3Operation.PUT_OBJECT_ACL, acls::putObjectAcl),
                entry(S3Operation.GET_BUCKET_POLICY, policies::get),
                entry(S3Operation.GET_BUCKET_POLICY_STATUS, policies::status),
                entry(S3Operation.PUT_BUCKET_POLICY, policies::put),
                entry(S3Operation.DELETE_BUCKET_POLICY, policies::delete),
                entry(S3Operation.GET_BUCKET_CORS, cors::get),
                entry(S3Operation.PUT_BUCKET_CORS, cors::put),
                entry(S3Operation.DELETE_BUCKET_CORS, cors::delete),
                entry(S3Operation.GET_BUCKET_QUOTA, quota::get),
                entry(S3Operation.PUT_BUCKET_QUOTA, quota::put),
                entry(S3Operation.GET_BUCKET_TAGGING, tags::get),
                entry(S3Operation.PUT_BUCKET_TAGGING, tags::put),
                entry(S3Operation.DELETE_BUCKET_TAGGING, tags::delete));
    }

    private static Map<S3Operation, S3Handler> versionHandlers(
            ObjectTree tree, BucketSettings settings, ServerEnvironment environment) {
        VersioningHandlers versioning = new VersioningHandlers(settings);
        LockHandlers locks = new LockHandlers(settings, tree, environment.clock());
        DeleteHandler deletion = new DeleteHandler(tree, environment.clock());
        return Map.ofEntries(
                entry(S3Operation.GET_BUCKET_VERSIONING, versioning::get),
                entry(S3Operation.PUT_BUCKET_VERSIONING, versioning::put),
                entry(S3Operation.GET_BUCKET_OBJECT_LOCK, locks::getConfiguration),
                entry(S3Operation.PUT_BUCKET_OBJECT_LOCK, locks::putConfiguration),
                entry(S3Operation.GET_OBJECT_RETENTION, locks::retention),
                entry(S3Operation.PUT_OBJECT_RETENTION, locks::putRetention),
                entry(S3Operation.GET_OBJECT_LEGAL_HOLD, locks::hold),
                entry(S3Operation.PUT_OBJECT_LEGAL_HOLD, locks::putHold),
                entry(S3Operation.DELETE_OBJECT, deletion::handle),
                entry(S3Operation.DELETE_OBJECTS, new BatchDeletion(tree, deletion)::handle));
    }

    private static Map<S3Operation, S3Handler> fixedSettingHandlers(FixedSettings settings) {
        return Map.ofEntries(
                entry(S3Operation.GET_BUCKET_ACCELERATE, settings.empty("AccelerateConfiguration")),
                entry(S3Operation.GET_BUCKET_REPLICATION, settings.missing(S3Error.NO_REPLICATION_CONFIGURATION)),
                entry(S3Operation.DELETE_BUCKET_REPLICATION, settings::delete),
                entry(S3Operation.GET_BUCKET_ANALYTICS, settings.emptyList("ListBucketAnalyticsConfigurationResult")),
                entry(S3Operation.GET_BUCKET_INVENTORY, settings.emptyList("ListInventoryConfigurationsResult")),
                entry(S3Operation.GET_BUCKET_METRICS, settings.emptyList("ListMetricsConfigurationsResult")),
                entry(
                        S3Operation.GET_BUCKET_INTELLIGENT_TIERING,
                        settings.emptyList("ListBucketIntelligentTieringConfigurationsOutput")),
                entry(S3Operation.GET_REQUEST_PAYMENT, settings::payer),
                entry(S3Operation.PUT_REQUEST_PAYMENT, settings::putPayer));
    }

    private static Map<S3Operation, S3Handler> objectHandlers(
            ObjectTree tree,
            StoredIdentities identities,
            BucketHandlers buckets,
            Authorizer access,
            Encryption encryption,
            ServerEnvironment environment) {
        AclRequests acls = new AclRequests(identities);
        UploadAttributes attributes = new UploadAttributes(tree, acls, environment.clock());
        ListingHandlers listings = new ListingHandlers(tree, acls);
        ObjectWriter writer = new ObjectWriter(tree, environment.clock());
        ObjectHandlers objects = new ObjectHandlers(tree, writer, attributes, encryption, environment.random());
        ExpirationHeader expiration = new ExpirationHeader(tree);
        TagHandlers tags = new TagHandlers(tree);
        PartWriter parts = new PartWriter(tree, environment.clock(), encryption);
        MultipartHandlers uploads =
                new MultipartHandlers(tree, parts, attributes, encryption, environment.clock(), environment.random());
        UploadListings uploadListings = new UploadListings(tree, acls);
        return Map.ofEntries(
                entry(S3Operation.LIST_BUCKETS, buckets::list),
                entry(S3Operation.CREATE_BUCKET, buckets::create),
                entry(S3Operation.DELETE_BUCKET, buckets::delete),
                entry(S3Operation.GET_BUCKET_LOCATION, buckets::location),
                entry(S3Operation.LIST_OBJECTS, listings::list),
                entry(S3Operation.LIST_OBJECTS_V2, listings::listV2),
                entry(S3Operation.LIST_OBJECT_VERSIONS, new VersionListing(tree, acls)::handle),
                entry(S3Operation.GET_OBJECT_ATTRIBUTES, new AttributeHandler(tree)::handle),
                entry(S3Operation.GET_OBJECT, expiration.addTo(objects::get)),
                entry(S3Operation.PUT_OBJECT, expiration.addTo(objects::put)),
                entry(S3Operation.GET_OBJECT_TAGGING, tags::get),
                entry(S3Operation.PUT_OBJECT_TAGGING, tags::put),
                entry(S3Operation.DELETE_OBJECT_TAGGING, tags::delete),
                entry(
                        S3Operation.COPY_OBJECT,
                        expiration.addTo(new CopyHandler(tree, writer, attributes, encryption)::handle)),
                entry(S3Operation.RENAME_OBJECT, new RenameHandler(tree, writer, encryption)::handle),
                entry(S3Operation.RESTORE_OBJECT, new RestoreHandler(tree)::handle),
                entry(
                        S3Operation.POST_OBJECT,
                        new FormUpload(
                                writer,
                                attributes,
                                new FormSignatures(new CurrentKeys(identities)),
                                access,
                                environment.clock(),
                                tree,
                                encryption)::handle),
                entry(S3Operation.CREATE_MULTIPART_UPLOAD, uploads::create),
                entry(S3Operation.UPLOAD_PART, uploads::uploadPart),
                entry(S3Operation.UPLOAD_PART_COPY, new PartCopy(tree, parts, encryption)::handle),
                entry(S3Operation.ABORT_MULTIPART_UPLOAD, uploads::abort),
                entry(
                        S3Operation.COMPLETE_MULTIPART_UPLOAD,
                        expiration.addTo(new Completion(tree, environment.clock(), access::isSecure)::handle)),
                entry(S3Operation.LIST_PARTS, uploadListings::parts),
                entry(S3Operation.LIST_MULTIPART_UPLOADS, uploadListings::uploads));
    }

    /** Returns the underlying server, with its ports and lifecycle. */
    public Server server() {
        return server;
    }

    /** Returns the port of a gateway's Iceberg REST catalog, or empty if it has none. */
    public static OptionalInt catalogPort(Server gateway) {
        return gateway.port(CatalogListener.PORT);
    }

    /** Returns the key created on first startup, or empty once other identities exist. */
    public Optional<AccessKey> firstKey() {
        return identities.firstKey();
    }

    @Override
    public void close() {
        server.close();
    }
}
