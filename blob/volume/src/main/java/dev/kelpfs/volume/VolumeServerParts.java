package dev.kelpfs.volume;

import dev.kelpfs.core.MemoryBudget;
import dev.kelpfs.core.ServerAddress;
import dev.kelpfs.disk.probe.DiskWatchdog;
import dev.kelpfs.http.HttpServer;
import dev.kelpfs.http.HttpServerOptions;
import dev.kelpfs.http.HttpTimeouts;
import dev.kelpfs.http.Routes;
import dev.kelpfs.http.client.PeerClient;
import dev.kelpfs.image.ImageProcessor;
import dev.kelpfs.rpc.ResponseTrailers;
import dev.kelpfs.rpc.SplitService;
import dev.kelpfs.serving.AccessControl;
import dev.kelpfs.serving.ServerBuilder;
import dev.kelpfs.serving.ServerEnvironment;
import dev.kelpfs.storage.DataDirectoryOptions;
import dev.kelpfs.storage.MinFreeSpace;
import dev.kelpfs.storage.Store;
import dev.kelpfs.storage.StoreEnvironment;
import dev.kelpfs.storage.StoreOptions;
import dev.kelpfs.storage.volume.BlockChecksumCache;
import dev.kelpfs.storage.volume.Durability;
import dev.kelpfs.volume.admin.AdministrationService;
import dev.kelpfs.volume.admin.BatchDeletes;
import dev.kelpfs.volume.admin.MaintenanceInterceptor;
import dev.kelpfs.volume.admin.MaintenanceState;
import dev.kelpfs.volume.admin.MasterReadOnlyNotifier;
import dev.kelpfs.volume.admin.NeedleRpcs;
import dev.kelpfs.volume.admin.Pings;
import dev.kelpfs.volume.admin.QueryService;
import dev.kelpfs.volume.admin.ReadOnlyMarker;
import dev.kelpfs.volume.admin.ScrubRpcs;
import dev.kelpfs.volume.admin.ServerStatus;
import dev.kelpfs.volume.admin.SettingsService;
import dev.kelpfs.volume.admin.VacuumRpcs;
import dev.kelpfs.volume.admin.VolumeFreezes;
import dev.kelpfs.volume.copy.CopySourceService;
import dev.kelpfs.volume.copy.CopyTargetService;
import dev.kelpfs.volume.copy.FileFetcher;
import dev.kelpfs.volume.copy.ReplicaService;
import dev.kelpfs.volume.copy.StagedVolumes;
import dev.kelpfs.volume.ec.DeletionQueries;
import dev.kelpfs.volume.ec.EcRpcs;
import dev.kelpfs.volume.ec.EncodingService;
import dev.kelpfs.volume.ec.ErasureCodedVolumes;
import dev.kelpfs.volume.ec.MasterShardLookups;
import dev.kelpfs.volume.ec.MissedDeletions;
import dev.kelpfs.volume.ec.ShardLocations;
import dev.kelpfs.volume.file.FileErrors;
import dev.kelpfs.volume.file.FileRoutes;
import dev.kelpfs.volume.file.FileServices;
import dev.kelpfs.volume.file.InProcessFiles;
import dev.kelpfs.volume.file.ManifestMemory;
import dev.kelpfs.volume.file.PeerChunks;
import dev.kelpfs.volume.heartbeat.HeartbeatLoop;
import dev.kelpfs.volume.heartbeat.HeartbeatMessages;
import dev.kelpfs.volume.heartbeat.KnownMasters;
import dev.kelpfs.volume.heartbeat.NodeIdentity;
import dev.kelpfs.volume.location.CachedLocations;
import dev.kelpfs.volume.location.MasterLookups;
import dev.kelpfs.volume.location.ReadMode;
import dev.kelpfs.volume.location.ReplicaLocator;
import dev.kelpfs.volume.metrics.ScrubMetrics;
import dev.kelpfs.volume.metrics.StoreGauges;
import dev.kelpfs.volume.metrics.VolumeMetrics;
import dev.kelpfs.volume.replication.ReplicaWriteMessage;
import dev.kelpfs.volume.replication.Replicator;
import dev.kelpfs.volume.scrub.BackgroundScrub;
import dev.kelpfs.volume.scrub.CorruptRecords;
import dev.kelpfs.volume.scrub.DataHashCompletion;
import dev.kelpfs.volume.scrub.RecordHealing;
import dev.kelpfs.volume.status.StaticFiles;
import dev.kelpfs.volume.status.StatusRoutes;
import dev.kelpfs.volume.tier.TierClient;
import dev.kelpfs.volume.tier.TierService;
import dev.kelpfs.volume.tier.TieredVolumes;
import dev.kelpfs.wire.kelp.CorruptionResponse;
import io.grpc.BindableService;
import io.grpc.ServerInterceptors;
import io.prometheus.metrics.model.registry.PrometheusRegistry;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.BooleanSupplier;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Creates and wires the components of a volume server. Confined to the thread that starts the server. */
final class VolumeServerParts {
    private static final Logger LOG = LoggerFactory.getLogger(VolumeServerParts.class);

    /** Block checksums may use one byte in this many of the heap. */
    private static final int HEAP_PER_CHECKSUM_BYTE = 32;

    private final VolumeServerConfig config;
    private final ServerBuilder server;
    private final ServerEnvironment environment;
    private final Store store;
    private final VolumeMetrics metrics;
    private final MasterConnection master;
    private final ReplicaLocator locations;
    private final PeerClient peers;
    private final FileFetcher fetcher;
    private final ErasureCodedVolumes ecVolumes;
    private final DeletionQueries deletionQueries;
    private final MissedDeletions missedDeletions;
    private final ScrubMetrics scrubs;
    private final CorruptRecords corruptRecords;
    private final RecordHealing healing;
    private final TierClient tier;
    private final TieredVolumes tiered;

    VolumeServerParts(VolumeServerConfig config, ServerBuilder server) throws IOException {
        this.server = server;
        this.environment = server.environment();
        this.config = UsableDirectories.of(config, environment.disk());
        this.metrics = new VolumeMetrics(environment.metrics());
        this.master = new MasterConnection(metrics);
        this.tier = server.addComponent(new TierClient(config.get(VolumeServerConfig.TIER_BACKENDS), masterLookups()));
        this.store = server.addComponent(Store.open(storeOptions(), storeEnvironment()));
        master.onSettings(store::volumeSizeLimit);
        StoreGauges.register(metrics, store, environment.clock().instant().getEpochSecond());
        this.tiered = server.addComponent(
                new TieredVolumes(store, tier, masterLookups(), master::volumesChanged, environment.ticker()));
        this.locations = volumeLocations();
        this.peers = peerClient();
        this.fetcher = new FileFetcher(environment.disk(), server.channels(), environment.ticker());
        ShardLocations shardLocations =
                new ShardLocations(new MasterShardLookups(masterLookups()), environment.ticker());
        this.ecVolumes = createEcVolumes(shardLocations);
        this.deletionQueries = new DeletionQueries(store, environment.disk(), server.channels());
        this.missedDeletions = server.addComponent(new MissedDeletions(
                config.get(VolumeServerConfig.MASTERS).isEmpty() ? List::of : store::volumes,
                deletionQueries,
                masterLookups(),
                shardLocations,
                master::self,
                environment.ticker()));
        this.scrubs = new ScrubMetrics(metrics, environment.clock());
        this.corruptRecords = CorruptRecords.open(
                store,
                ecVolumes,
                environment.disk(),
                this.config.get(VolumeServerConfig.DIRECTORIES).getFirst().path());
        metrics.gauge(
                "unrepaired_records",
                "corrupt records that could not be repaired",
                out -> out.call((double) corruptRecords.count()));
        this.healing = server.addComponent(
                new RecordHealing(store, corruptRecords, locations, master::self, server.channels(), scrubs).start());
        master.onAccepted(() -> {
            ecVolumes.reconnected();
            missedDeletions.reconnected();
        });
        store.onSpaceChange(master::volumesChanged);
        server.addComponent(DiskWatchdog.start(store.newProbes(), environment.ticker()));
    }

    /** Creates the remaining components, binds the ports and starts the heartbeat. */
    void start() throws IOException {
        server.addComponent(DiskMaintenance.start(
                store,
                master::volumesChanged,
                new MissingVolumes(master::master, master::self, server.channels()),
                new FullDiskVacuum(store, config.get(VolumeServerConfig.VACUUM_BYTES_PER_SECOND), environment.ticker()),
                environment.ticker()));
        server.addComponent(new BackgroundScrub(
                        store,
                        healing,
                        scrubs,
                        config.get(VolumeServerConfig.BACKGROUND_SCRUB_BYTES_PER_SECOND),
                        environment.ticker(),
                        environment.random())
                .start());
        server.addComponent(new DataHashCompletion(
                        store, config.get(VolumeServerConfig.BACKGROUND_SCRUB_BYTES_PER_SECOND), environment.ticker())
                .start());
        MaintenanceState state = MaintenanceState.open(
                environment.disk(),
                config.get(VolumeServerConfig.INDEX_DIRECTORY)
                        .orElse(config.get(VolumeServerConfig.DIRECTORIES)
                                .getFirst()
                                .path()));
        StagedVolumes staged = server.addComponent(new StagedVolumes(store, environment.ticker()));
        EcRpcs shards = new EcRpcs(
                store,
                staged,
                ecVolumes,
                master::volumesChanged,
                fetcher,
                corruptRecords::verify,
                config.get(VolumeServerConfig.SCRUB_BYTES_PER_SECOND));
        MasterReadOnlyNotifier marks =
                new MasterReadOnlyNotifier(store, master::master, master::address, server.channels());
        VolumeFreezes freezes =
                new VolumeFreezes(store, locations, new ReadOnlyMarker(marks, master), state, environment.ticker());
        server.addComponent(freezes);
        server.grpc(administration(state, staged, shards, marks));
        server.grpc(withInterceptors(new EncodingService(store.shards(), shards, deletionQueries), state));
        server.grpc(new ReplicaService(
                store,
                this::corruption,
                master::volumesChanged,
                freezes::apply,
                environment.ticker(),
                config.get(VolumeServerConfig.SCRUB_BYTES_PER_SECOND)));
        FileServices services = fileServices();
        FileRoutes files = new FileRoutes(services, master::self, config.get(VolumeServerConfig.READ_MODE));
        server.offer(InProcessFiles.class, files.inProcess());
        config.get(VolumeServerConfig.PUBLIC_PORT)
                .ifPresent(port -> server.http(
                        VolumeServer.PUBLIC_PORT,
                        port,
                        publicRoutes(files),
                        options -> http(options, metrics, Set.of()).withTls(Optional.empty())));
        server.http(adminRoutes(files), options -> http(options, metrics, StatusRoutes.paths()));
        ServerAddress address = server.listen();
        missedDeletions.listening();
        startHeartbeat(address);
        tiered.start();
        Deregistration deregistration = server.addComponent(new Deregistration(
                master, config.get(VolumeServerConfig.PRE_STOP), metrics::finished, environment.ticker()));
        server.onLeave(deregistration::leave);
        server.preStopDelay(config.get(VolumeServerConfig.PRE_STOP));
        server.onReload(this::loadNew);
        if (config.get(VolumeServerConfig.WARMS_UP)) {
            Path first = config.get(VolumeServerConfig.DIRECTORIES).getFirst().path();
            server.addComponent(new WarmUp(
                            storeEnvironment(),
                            metrics::finished,
                            (scratch, socket) -> serveWarmUp(services, scratch, socket)))
                    .start(first);
        }
        LOG.info(
                "Data directories: {}; masters: {}",
                config.get(VolumeServerConfig.DIRECTORIES).stream()
                        .map(DataDirectorySettings::path)
                        .toList(),
                config.get(VolumeServerConfig.MASTERS));
    }

    /** Reports the records and the volumes that cannot be read; may block. */
    private CorruptionResponse corruption() {
        CorruptionResponse.Builder report = corruptRecords.report().toBuilder().addAllUnreadable(tiered.unreadable());
        store.rejected().forEach((volume, reason) -> {
            if (report.getUnreadableList().stream()
                    .noneMatch(known -> known.getVolumeId() == volume.id().bits()))
                report.addUnreadableBuilder().setVolumeId(volume.id().bits()).setReason(reason);
        });
        return report.build();
    }

    /** Mounts newly added volumes and reports them to the master. */
    private void loadNew() {
        try {
            store.loadNew();
            master.volumesChanged();
        } catch (IOException e) {
            LOG.error("HUP: failed to mount new volumes: {}", e.getMessage());
        }
    }

    private StoreEnvironment storeEnvironment() {
        return new StoreEnvironment(
                environment.disk(), environment.clock(), environment.ticker(), environment.random(), tier);
    }

    private StoreOptions storeOptions() {
        List<DataDirectoryOptions> directories = config.get(VolumeServerConfig.DIRECTORIES).stream()
                .map(directory -> new DataDirectoryOptions(
                        directory.path(),
                        directory.diskType(),
                        directory.maxVolumes(),
                        new MinFreeSpace(
                                directory.minFree().percent(),
                                directory.minFree().bytes()),
                        directory.tags()))
                .toList();
        return new StoreOptions(
                directories,
                config.get(VolumeServerConfig.INDEX_DIRECTORY),
                StoreOptions.DEFAULT_THREADS_PER_DISK,
                StoreOptions.DEFAULT_QUEUE_PER_DISK,
                config.get(VolumeServerConfig.SYNCS_ALWAYS) ? Durability.POWER_LOSS : Durability.PROCESS_DEATH,
                StoreOptions.DEFAULT_LOCK_WAIT);
    }

    private FileServices fileServices() {
        AccessControl access = server.access();
        PeerChunks.Keys keys = new PeerChunks.Keys(access.volumeReads(), access.volumeWrites());
        Stream<Path> directories = Stream.concat(
                config.get(VolumeServerConfig.DIRECTORIES).stream().map(DataDirectorySettings::path),
                config.get(VolumeServerConfig.INDEX_DIRECTORY).stream());
        PeerChunks chunkHolders = server.addComponent(new PeerChunks(
                locations,
                master::self,
                keys,
                environment.ticker(),
                environment.random(),
                environment.tls().outgoing()));
        ImageProcessor images = server.addComponent(new ImageProcessor(
                config.get(VolumeServerConfig.IMAGE_MEMORY_BYTES), config.get(VolumeServerConfig.DOWNLOAD_WAIT)));
        BlockChecksumCache checksums =
                new BlockChecksumCache(Runtime.getRuntime().maxMemory() / HEAP_PER_CHECKSUM_BYTE);
        return new FileServices(
                new FileServices.Volumes(
                        store,
                        ecVolumes,
                        missedDeletions,
                        checksums,
                        healing,
                        directories.toList(),
                        config.get(VolumeServerConfig.DIRECTORIES).size() == 1
                                && !config.get(VolumeServerConfig.SHARES_EVENT_LOOPS)),
                new FileServices.Access(access.whiteList(), access.volumeWrites(), access.volumeReads()),
                new FileServices.Limits(
                        // A body that exceeds the budget runs alone, and must still fit in direct memory.
                        Math.min(
                                config.get(VolumeServerConfig.FILE_LIMIT_BYTES),
                                MemoryBudget.UPLOAD_BODIES.bytes() * 3 / 2),
                        config.get(VolumeServerConfig.BODY_MEMORY_BYTES),
                        new FileServices.Transfers(
                                config.get(VolumeServerConfig.CONCURRENT_UPLOAD_BYTES),
                                config.get(VolumeServerConfig.UPLOAD_WAIT)),
                        new FileServices.Transfers(
                                config.get(VolumeServerConfig.CONCURRENT_DOWNLOAD_BYTES),
                                config.get(VolumeServerConfig.DOWNLOAD_WAIT))),
                new FileServices.Cluster(locations, replicas(), peerClient(), chunkHolders, masterLookups()),
                new FileServices.Content(
                        new ManifestMemory(config.get(VolumeServerConfig.MANIFEST_MEMORY_BYTES)),
                        images,
                        config.get(VolumeServerConfig.ROTATES_UPLOADS)),
                new FileServices.Environment(
                        environment.http().allocator(),
                        environment.clock(),
                        environment.ticker(),
                        environment.random()),
                metrics);
    }

    private Replicator replicas() {
        return new Replicator(
                peers,
                locations,
                master::self,
                server.requestIds()::next,
                environment.random(),
                metrics.replication(),
                environment.ticker());
    }

    /**
     * Replication and proxied reads use separate clients, because slow readers hold connections for a long time and
     * must not delay writes.
     */
    private PeerClient peerClient() {
        return server.addComponent(new PeerClient(
                environment.http(),
                environment.ticker(),
                ReplicaWriteMessage.PROTOCOL,
                environment.tls().outgoing()));
    }

    private ReplicaLocator volumeLocations() {
        if (config.get(VolumeServerConfig.MASTERS).isEmpty()) return ReplicaLocator.WITHOUT_MASTER;
        return new CachedLocations(
                masterLookups()::lookup,
                environment.ticker(),
                lookup -> Thread.ofVirtual().name("kelp-lookup").start(lookup));
    }

    private MasterLookups masterLookups() {
        return new MasterLookups(master::master, master::ownMasters, server.channels(), environment.ticker());
    }

    private ErasureCodedVolumes createEcVolumes(ShardLocations shardLocations) {
        return new ErasureCodedVolumes(
                store,
                server.channels(),
                fetcher,
                shardLocations,
                new MasterShardLookups(masterLookups())::plainReplicas,
                master::self,
                environment.ticker(),
                config.get(VolumeServerConfig.SCRUB_BYTES_PER_SECOND));
    }

    private BindableService administration(
            MaintenanceState state, StagedVolumes staged, EcRpcs shards, MasterReadOnlyNotifier marks) {
        AdministrationService service = new AdministrationService(
                store,
                master,
                new ServerStatus(
                        store,
                        state,
                        config.get(VolumeServerConfig.IDENTITY).dataCenter(),
                        config.get(VolumeServerConfig.IDENTITY).rack()),
                new Pings(master::masters, master::master, master::isLeaving, server.channels(), environment.clock()),
                new BatchDeletes(store, ecVolumes),
                new VacuumRpcs(
                        store,
                        config.get(VolumeServerConfig.VACUUM_BYTES_PER_SECOND),
                        master::isLeaving,
                        metrics.vacuums(),
                        environment.ticker()),
                new NeedleRpcs(store, missedDeletions, environment.clock()),
                new ScrubRpcs(
                        store,
                        config.get(VolumeServerConfig.SCRUB_BYTES_PER_SECOND),
                        new ReadOnlyMarker(marks, master),
                        master::isLeaving,
                        healing,
                        scrubs,
                        environment.ticker()),
                marks,
                locations,
                tiered,
                state);
        SplitService combined = new SplitService(List.of(
                service,
                new SettingsService(store, state, master, locations),
                new CopySourceService(store, environment.disk()),
                new QueryService(store, missedDeletions),
                new TierService(store, storeEnvironment(), tiered, master::volumesChanged),
                CopyTargetService.of(
                        store,
                        tiered,
                        staged,
                        environment.disk(),
                        server.channels(),
                        environment.ticker(),
                        master::volumesChanged,
                        locations,
                        healing::received,
                        config.get(VolumeServerConfig.SCRUB_BYTES_PER_SECOND)),
                shards));
        return withInterceptors(combined, state);
    }

    private static BindableService withInterceptors(BindableService service, MaintenanceState state) {
        return () -> ServerInterceptors.intercept(service, new ResponseTrailers(), new MaintenanceInterceptor(state));
    }

    private static Routes publicRoutes(FileRoutes files) {
        Routes.Builder routes = Routes.builder().cleanPaths();
        StaticFiles.addTo(routes);
        files.addToPublicPort(routes);
        return routes.build();
    }

    private Routes adminRoutes(FileRoutes files) {
        BooleanSupplier page =
                () -> !server.access().volumeWrites().isSet() || config.get(VolumeServerConfig.STATUS_PAGE);
        Routes.Builder routes = Routes.builder().cleanPaths();
        new StatusRoutes(store, master::master, master::rejection, master::isLeaving, page, files.reads())
                .addTo(routes);
        StaticFiles.addTo(routes);
        files.addToAdminPort(routes);
        return routes.build();
    }

    private HttpServer serveWarmUp(FileServices services, Store scratch, Path socket) throws IOException {
        VolumeMetrics scratchMetrics = new VolumeMetrics(new PrometheusRegistry());
        FileRoutes files = new FileRoutes(services.withStore(scratch, scratchMetrics), master::self, ReadMode.LOCAL);
        HttpServerOptions options = HttpServerOptions.on(List.of(new InetSocketAddress(0)));
        return HttpServer.startLocal(
                environment.http(), http(options, scratchMetrics, StatusRoutes.paths()), adminRoutes(files), socket);
    }

    /**
     * Applies the volume server's HTTP options.
     *
     * @param otherPaths paths that are not file routes
     */
    private HttpServerOptions http(HttpServerOptions options, VolumeMetrics metrics, Set<String> otherPaths) {
        return options.withTimeouts(HttpTimeouts.defaults().withIdle(config.get(VolumeServerConfig.IDLE_TIMEOUT)))
                .withErrors(new FileErrors())
                .withObserver(new ResponseHeaders(server.requestIds(), metrics, otherPaths));
    }

    private void startHeartbeat(ServerAddress address) {
        if (config.get(VolumeServerConfig.MASTERS).isEmpty()) return;
        ServerIdentity identity = config.get(VolumeServerConfig.IDENTITY);
        int publicPort = config.get(VolumeServerConfig.PUBLIC_PORT).isPresent()
                ? server.port(VolumeServer.PUBLIC_PORT)
                : address.httpPort();
        String publicUrl = new ServerAddress(address.host(), publicPort, address.grpcPort()).http();
        NodeIdentity node = new NodeIdentity(
                address.host(),
                address.httpPort(),
                address.grpcPort(),
                identity.publicUrl().isEmpty() ? publicUrl : identity.publicUrl(),
                identity.nodeId().isEmpty() ? address.http() : identity.nodeId(),
                identity.dataCenter(),
                identity.rack());
        KnownMasters known = new KnownMasters(
                environment.disk(),
                config.get(VolumeServerConfig.DIRECTORIES).getFirst().path());
        master.setHeartbeat(
                address.http(),
                server.addComponent(HeartbeatLoop.start(
                        config.get(VolumeServerConfig.MASTERS),
                        known,
                        node,
                        () -> HeartbeatMessages.of(node, store.report()),
                        server.channels(),
                        environment.ticker(),
                        master,
                        environment.fatal())));
    }
}
