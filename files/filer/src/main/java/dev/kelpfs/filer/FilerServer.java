package dev.kelpfs.filer;

import dev.kelpfs.chunks.ChunkManifests;
import dev.kelpfs.chunks.ChunkMemory;
import dev.kelpfs.chunks.ChunkReader;
import dev.kelpfs.chunks.ChunkStore;
import dev.kelpfs.chunks.ChunkWriter;
import dev.kelpfs.chunks.ClusterChunkStore;
import dev.kelpfs.client.ClientOptions;
import dev.kelpfs.client.ClusterReadiness;
import dev.kelpfs.client.ClusterVolumeMap;
import dev.kelpfs.client.KelpClient;
import dev.kelpfs.client.UnresponsiveServers;
import dev.kelpfs.consensus.raft.RaftLeaderService;
import dev.kelpfs.consensus.raft.RaftTransportService;
import dev.kelpfs.consensus.raft.ReplicatedLog;
import dev.kelpfs.core.KelpVersion;
import dev.kelpfs.core.MemoryBudget;
import dev.kelpfs.core.PeriodicTask;
import dev.kelpfs.core.ServerAddress;
import dev.kelpfs.filer.http.ChunkProxy;
import dev.kelpfs.filer.http.FilerRoutes;
import dev.kelpfs.filer.http.HttpSettings;
import dev.kelpfs.filer.recovery.BlockedWrites;
import dev.kelpfs.filer.recovery.ClusterRecoveryData;
import dev.kelpfs.filer.recovery.RecoveryTasks;
import dev.kelpfs.filer.replication.FilerGroup;
import dev.kelpfs.filer.replication.OtherFilers;
import dev.kelpfs.filer.rpc.DigestCalls;
import dev.kelpfs.filer.rpc.EntriesService;
import dev.kelpfs.filer.rpc.EntryStreams;
import dev.kelpfs.filer.rpc.FileLockRouter;
import dev.kelpfs.filer.rpc.FilerGroupCalls;
import dev.kelpfs.filer.rpc.FilerService;
import dev.kelpfs.filer.rpc.RecoveryCalls;
import dev.kelpfs.filesystem.FileTree;
import dev.kelpfs.filesystem.bucket.AbandonedDrafts;
import dev.kelpfs.filesystem.bucket.BucketFiles;
import dev.kelpfs.filesystem.data.ClusterData;
import dev.kelpfs.filesystem.data.DataDeletions;
import dev.kelpfs.filesystem.data.FileIdLeases;
import dev.kelpfs.filesystem.data.FileWriter;
import dev.kelpfs.filesystem.data.LocalVolumes;
import dev.kelpfs.filesystem.data.ManifestWriter;
import dev.kelpfs.filesystem.data.PeerVolumes;
import dev.kelpfs.filesystem.data.RecordedChunkStore;
import dev.kelpfs.filesystem.data.SyncingStore;
import dev.kelpfs.filesystem.encryption.KeySource;
import dev.kelpfs.filesystem.encryption.ObjectKeys;
import dev.kelpfs.filesystem.kms.KeyManagement;
import dev.kelpfs.filesystem.local.LocalFileTree;
import dev.kelpfs.filesystem.local.LocalFiles;
import dev.kelpfs.filesystem.object.RestoredVersions;
import dev.kelpfs.filesystem.quota.BucketUsage;
import dev.kelpfs.filesystem.remote.RemoteFiles;
import dev.kelpfs.http.client.PeerClient;
import dev.kelpfs.namespace.BucketPaths;
import dev.kelpfs.namespace.Namespace;
import dev.kelpfs.namespace.changelog.ChangeLog;
import dev.kelpfs.namespace.lock.NamedLocks;
import dev.kelpfs.namespace.recovery.Recovery;
import dev.kelpfs.namespace.rules.PathPlacement;
import dev.kelpfs.namespace.store.EntryStore;
import dev.kelpfs.namespace.store.RocksDbStore;
import dev.kelpfs.namespace.store.external.StoreOwner;
import dev.kelpfs.serving.InFlightUploads;
import dev.kelpfs.serving.MetricFactory;
import dev.kelpfs.serving.RequestMetrics;
import dev.kelpfs.serving.Server;
import dev.kelpfs.serving.ServerBuilder;
import dev.kelpfs.serving.ServerEnvironment;
import dev.kelpfs.wire.filer.GetFilerConfigurationResponse;
import java.io.IOException;
import java.security.SecureRandom;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;
import java.util.function.Supplier;

/** Starts filers. */
public final class FilerServer {

    private static final String METRIC_PREFIX = "SeaweedFS_filer_";
    private static final Duration RETENTION_INTERVAL = Duration.ofHours(1);
    private static final Duration LOCK_CLEANUP_INTERVAL = Duration.ofSeconds(5);
    private static final int DRAFT_CHECKS_PER_TIMEOUT = 5;
    private static final String NO_MESSAGES = "";
    private static final int MAJOR = 4;
    private static final int MINOR = 44;

    private FilerServer() {}

    /**
     * Starts a filer with in-process gateways and an optional co-located volume server.
     *
     * @param volumes an in-process volume server of the same cluster, which must be stopped after the filer
     */
    public static Server start(
            FilerConfig config, ServerEnvironment environment, Consumer<LocalFiles> embedded, Optional<Server> volumes)
            throws IOException {
        return Server.start("filer", config.server(), environment, server -> wire(config, server, embedded, volumes));
    }

    private static void wire(
            FilerConfig config, ServerBuilder server, Consumer<LocalFiles> embedded, Optional<Server> volumes)
            throws IOException {
        ServerEnvironment environment = server.environment();
        BucketPaths buckets = new BucketPaths(config.get(FilerConfig.BUCKETS));
        KelpClient client = server.addComponent(KelpClient.connect(
                ClientOptions.of(config.get(FilerConfig.MASTERS))
                        .withChunksOf(0)
                        .withDeletedFiles()
                        .forServer()
                        .withTls(server.clientTls()),
                id -> server.access().volumeReads().sign(id.toString())));
        client.follow();
        Optional<LocalVolumes> local = volumes.flatMap(LocalVolumes::of);
        EntryStore opened = EntryStoreFactory.open(
                config.get(FilerConfig.STORE),
                config.get(FilerConfig.DATABASE),
                environment.disk(),
                environment.clock(),
                new StoreOwner(
                        Optional.of(server.address()),
                        environment.ticker(),
                        environment.random(),
                        environment.fatal()));
        SyncingStore store = server.addComponent(SyncingStore.open(
                new MeasuredStore(
                        config.get(FilerConfig.STORE_DECORATOR).apply(opened),
                        config.get(FilerConfig.DATABASE).isPresent() ? "database" : "embedded",
                        environment.metrics(),
                        environment.ticker()),
                config.get(FilerConfig.DURABILITY),
                local,
                environment.ticker()));
        ChangeLog log = ChangeLog.open(
                store, environment.clock(), environment.random(), config.get(FilerConfig.INITIAL_RETENTION));
        server.addComponent(new PeriodicTask(
                        "change log retention",
                        Thread.ofVirtual().name("kelp-filer-retention").factory(),
                        environment.ticker(),
                        RETENTION_INTERVAL,
                        () -> {
                            if (log.isLeader()) log.dropOlderThan(store.eventRetention());
                        })
                .start());
        PathRulesFile rules = new PathRulesFile();
        KelpClient members = server.addComponent(KelpClient.connect(ClientOptions.of(config.get(FilerConfig.MASTERS))
                .withSingleAttempt()
                .withTls(server.clientTls())));
        Optional<FilerGroup> group = opened instanceof RocksDbStore replicable
                ? Optional.of(server.addComponent(openGroup(config, server, replicable, store, log, members)))
                : Optional.empty();
        FileIdLeases leases =
                server.addComponent(new FileIdLeases(client, log, environment.ticker(), environment.random()));
        PeerClient connections = server.addComponent(new PeerClient(
                environment.http(),
                environment.ticker(),
                NO_MESSAGES,
                environment.tls().outgoing()));
        PeerVolumes peers = new PeerVolumes(client, connections, server.access(), environment.ticker());
        ChunkStore chunks = new RecordedChunkStore(new ClusterChunkStore(client), local, peers, leases, log, store);
        PathPlacement placement = new PathPlacement(rules, buckets::of, config.get(FilerConfig.PLACEMENT));
        ClusterData data = new ClusterData(
                members,
                config.get(FilerConfig.GROUP),
                log::signature,
                config.get(FilerConfig.PLACEMENT).collection(),
                chunks,
                placement);
        Namespace namespace =
                server.addComponent(Namespace.open(store, log, environment.clock(), buckets, rules, data));
        server.addComponent(new PeriodicTask(
                        "change receipt retention",
                        Thread.ofVirtual().name("kelp-filer-receipts").factory(),
                        environment.ticker(),
                        RETENTION_INTERVAL,
                        () -> {
                            if (log.isLeader())
                                namespace
                                        .receipts()
                                        .dropExpired(environment.ticker().nanos());
                        })
                .start());
        // Only for the embedded store: an external database may be shared with other filers.
        if (config.get(FilerConfig.DATABASE).isEmpty())
            server.addComponent(new EmptyStoreDeregistration(namespace, members, log, environment.ticker()));
        ChunkMemory memory = new ChunkMemory(MemoryBudget.CHUNKS.bytes(), environment.ticker());
        ChunkReader reader = new ChunkReader(chunks, memory, server.threads());
        server.addComponent(rules).follow(namespace, log, reader);
        ChunkWriter writer = new ChunkWriter(chunks, memory, server.threads(), new SecureRandom());
        ChunkManifests manifests = new ChunkManifests(chunks);
        FileWriter files = new FileWriter(
                writer, namespace, placement, HttpSettings.files(config.settings()), environment.clock());
        RemoteFiles remote = server.addComponent(log.assumingCurrent(() -> RemoteFiles.follow(
                namespace,
                log,
                new RemoteFiles.StoreContext(
                        files, reader, config.get(HttpSettings.CHUNK_BYTES), environment.clock(), server.threads()),
                config.get(FilerConfig.REMOTE_ENDPOINTS))));
        ManifestWriter manifestWriter =
                new ManifestWriter(namespace, writer, placement, config.get(HttpSettings.ENCRYPTS_DATA));
        server.addComponent(DataDeletions.start(
                store,
                log,
                client,
                local,
                manifests,
                reader.reads(),
                config.get(FilerConfig.BUCKETS),
                environment.ticker()));
        Recovery recovery = new Recovery(
                store,
                log,
                namespace,
                buckets,
                new ClusterRecoveryData(client, manifests, data),
                new RestoredVersions(),
                environment.clock());
        server.addComponent(new RecoveryTasks(recovery, log, members, environment.ticker()));
        BlockedWrites blocked =
                server.addComponent(new BlockedWrites(recovery, members, environment.ticker(), server.threads()));
        client.reclaimWith(blocked);
        server.grpc(new RecoveryCalls(recovery, server.threads()));
        ChunkProxy proxy = server.addComponent(new ChunkProxy(
                client,
                server.access(),
                connections,
                environment.tls().outgoing(),
                new UnresponsiveServers(environment.ticker())));
        ClusterReadiness cluster =
                new ClusterReadiness(members, server.channels(), environment.ticker(), volumes.map(Server::address));
        Supplier<Optional<String>> readiness = () ->
                group.map(FilerGroup::diskProblem).orElseGet(store::problem).or(cluster);
        LocalFiles stored = new LocalFiles(
                namespace,
                log,
                reader,
                local,
                peers,
                remote,
                files,
                manifestWriter,
                config.get(FilerConfig.BUCKETS),
                config.get(FilerConfig.MASTERS),
                readiness,
                Optional.empty());
        BucketFiles view = view(config, server, stored, manifests);
        AbandonedDrafts drafts = new AbandonedDrafts(view, store);
        Duration draftTimeout = config.get(FilerConfig.DRAFT_TIMEOUT);
        server.addComponent(new PeriodicTask(
                        "finishing abandoned files",
                        Thread.ofVirtual().name("kelp-filer-drafts").factory(),
                        environment.ticker(),
                        Duration.ofNanos(draftTimeout.toNanos() / DRAFT_CHECKS_PER_TIMEOUT),
                        () -> drafts.finish(draftTimeout))
                .start());
        FileWriter viewWriter = files.encrypting(view::encrypts);
        FilerRoutes.Parts parts = new FilerRoutes.Parts(
                server.readiness(readiness),
                view,
                viewWriter,
                reader,
                local,
                remote,
                manifests,
                manifestWriter,
                proxy,
                rules,
                buckets,
                config.settings(),
                server.access(),
                new InFlightUploads(new MetricFactory(environment.metrics(), METRIC_PREFIX)),
                environment.clock(),
                environment.ticker(),
                environment.random());
        RequestMetrics metrics = new RequestMetrics(environment.metrics(), METRIC_PREFIX);
        server.http(FilerRoutes.of(parts), options -> FilerRoutes.decorate(options, config.settings(), metrics));
        config.get(HttpSettings.READ_ONLY_PORT)
                .ifPresent(port -> server.http(
                        "readonly",
                        port,
                        FilerRoutes.readOnly(parts),
                        options -> FilerRoutes.decorate(options, config.settings(), metrics)));
        FileLockRouter fileLocks = new FileLockRouter(
                group, namespace, log, server.channels(), environment.ticker(), environment.random());
        server.addComponent(new PeriodicTask(
                        "file lock cleanup",
                        Thread.ofVirtual().name("kelp-filer-locks").factory(),
                        environment.ticker(),
                        LOCK_CLEANUP_INTERVAL,
                        fileLocks::unmarkIfIdle)
                .start());
        AtomicBoolean isStopping = new AtomicBoolean();
        FilerService.Parts service = new FilerService.Parts(
                store,
                log,
                namespace,
                view,
                manifestWriter,
                new NamedLocks(log, environment.clock(), environment.random()),
                fileLocks,
                client,
                blocked::isReclaiming,
                rules,
                remote,
                config.get(FilerConfig.PLACEMENT),
                config.get(HttpSettings.LIST_LIMIT),
                configurationResponse(config),
                () -> server.address().toString(),
                environment.clock(),
                environment.ticker(),
                server.threads(),
                isStopping::get);
        server.grpc(FilerService.of(service));
        server.grpc(new DigestCalls(namespace, server.threads()));
        EntriesService entries = new EntriesService(service, viewWriter);
        EntryStreams streams = new EntryStreams(entries);
        server.grpc(entries.intercepted());
        server.grpc(streams);
        if (group.isEmpty()) {
            Optional<String> conflict = new OtherFilers(members, server.channels(), config.get(FilerConfig.GROUP))
                    .conflict(log.signature(), _ -> false);
            if (conflict.isPresent()) throw new IOException(conflict.get());
        }
        embedded.accept(stored.withView(Optional.of(view)));
        ServerAddress self = server.listen();
        server.addComponent(streams);
        // Signal open-ended streams to end before the port is closed; otherwise the port's shutdown would wait several
        // seconds for them.
        server.addComponent(() -> isStopping.set(true));
        if (group.isPresent()) {
            // Hand over while the gRPC port, which carries the Raft messages, is still open.
            server.onLeave(group.get()::handOver);
            server.addComponent(group.get()::handOver);
            group.get().start(self, namespace);
        }
        // Register only the store that this filer ends up with.
        CompletableFuture<Void> placed = group.map(FilerGroup::placed).orElse(CompletableFuture.completedFuture(null));
        CompletableFuture<ClusterVolumeMap> registration = placed.thenApply(_ -> ClusterVolumeMap.register(
                ClientOptions.of(config.get(FilerConfig.MASTERS)),
                new ClusterVolumeMap.Member(
                        "filer", config.get(FilerConfig.GROUP), self.withBothPorts(), log.signature()),
                server.channels()));
        server.addComponent(() -> {
            placed.cancel(false);
            if (!placed.isCancelled()) registration.join().close();
        });
    }

    private static BucketFiles view(
            FilerConfig config, ServerBuilder server, LocalFiles stored, ChunkManifests manifests) {
        ServerEnvironment environment = server.environment();
        FileTree tree = new LocalFileTree(stored);
        KeySource source = config.get(FilerConfig.ENCRYPTION);
        Optional<KeyManagement> kms = source.service()
                .map(service -> server.addComponent(KeyManagement.start(service, environment.ticker())));
        return new BucketFiles(new BucketFiles.Parts(
                stored.namespace(),
                stored.log(),
                new BucketPaths(stored.buckets()),
                tree,
                stored.writer(),
                stored.reader(),
                manifests,
                stored.manifestWriter(),
                new ObjectKeys(tree, source, kms, environment.clock(), new SecureRandom()),
                new BucketUsage(tree),
                environment.clock(),
                environment.random()));
    }

    private static FilerGroup openGroup(
            FilerConfig config,
            ServerBuilder server,
            RocksDbStore store,
            SyncingStore syncing,
            ChangeLog log,
            KelpClient masters)
            throws IOException {
        ServerEnvironment environment = server.environment();
        ReplicatedLog.Environment raft = new ReplicatedLog.Environment(
                environment.disk(),
                environment.clock(),
                environment.ticker(),
                environment.random(),
                server.channels(),
                new RaftTransportService(),
                new RaftLeaderService());
        FilerGroup group = FilerGroup.open(new FilerGroup.Parts(
                store,
                syncing::problem,
                config.get(FilerConfig.STORE).orElseThrow(),
                log,
                masters,
                config.get(FilerConfig.GROUP),
                config.get(FilerConfig.ELECTION),
                raft,
                environment.fatal()));
        server.grpc(raft.transport());
        server.grpc(raft.leaderCalls());
        server.grpc(new FilerGroupCalls(group));
        server.nonBlocking(RaftTransportService.NON_BLOCKING);
        server.nonBlocking(RaftLeaderService.NON_BLOCKING);
        return group;
    }

    private static GetFilerConfigurationResponse configurationResponse(FilerConfig config) {
        GetFilerConfigurationResponse.Builder response = GetFilerConfigurationResponse.newBuilder()
                .setCollection(config.get(FilerConfig.PLACEMENT).collection())
                .setReplication(config.get(FilerConfig.PLACEMENT).replication())
                .setMaxMb(config.get(HttpSettings.CHUNK_BYTES) >> 20)
                .setCipher(config.get(HttpSettings.ENCRYPTS_DATA))
                .setDirBuckets(config.get(FilerConfig.BUCKETS).toString())
                .setVersion(KelpVersion.full())
                .setFilerGroup(config.get(FilerConfig.GROUP))
                .setMajorVersion(MAJOR)
                .setMinorVersion(MINOR);
        config.get(FilerConfig.MASTERS).forEach(master -> response.addMasters(master.toString()));
        return response.build();
    }
}
