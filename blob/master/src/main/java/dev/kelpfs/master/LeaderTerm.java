package dev.kelpfs.master;

import dev.kelpfs.consensus.membership.MasterQuorum;
import dev.kelpfs.consensus.state.StateLog;
import dev.kelpfs.core.ServerAddress;
import dev.kelpfs.core.Ticker;
import dev.kelpfs.core.tls.PeerHttpSettings;
import dev.kelpfs.http.Routes;
import dev.kelpfs.master.assign.StripedRandom;
import dev.kelpfs.master.http.MasterRoutes;
import dev.kelpfs.master.http.UploadForwarder;
import dev.kelpfs.master.metrics.MasterMetrics;
import dev.kelpfs.master.registry.EarlyPings;
import dev.kelpfs.master.registry.StandbyTopology;
import dev.kelpfs.master.rpc.AdminOperations;
import dev.kelpfs.master.rpc.GrpcResponses;
import dev.kelpfs.master.rpc.Pings;
import dev.kelpfs.master.rpc.SeaweedService;
import dev.kelpfs.master.rpc.TopologyListings;
import dev.kelpfs.master.topology.VolumeLocator;
import dev.kelpfs.rpc.RpcChannels;
import dev.kelpfs.serving.AccessControl;
import dev.kelpfs.wire.master.GetMasterConfigurationResponse;
import dev.kelpfs.wire.master.StorageBackend;
import io.grpc.ServerServiceDefinition;
import java.time.InstantSource;
import java.util.List;
import java.util.concurrent.ExecutorService;
import java.util.function.Supplier;
import java.util.random.RandomGenerator;

/**
 * A master's state and request handlers for one term as leader. Each term gets new instances, so that nothing from an
 * earlier term, such as a reserved key range, leaks into a later one.
 */
final class LeaderTerm implements AutoCloseable {
    final ClusterController controller;
    final ServerServiceDefinition grpc;
    final Routes http;

    private LeaderTerm(ClusterController controller, ServerServiceDefinition grpc, Routes http) {
        this.controller = controller;
        this.grpc = grpc;
        this.http = http;
    }

    /**
     * Dependencies shared by all terms in a process.
     *
     * @param members supplies the known masters of the cluster
     * @param waitsFor supplies a description of any problem that requires operator action, or the empty string if there
     *     is none
     * @param keyRandom generates file id cookies, so it must be unpredictable outside tests
     */
    record Shared(
            MasterConfig config,
            InstantSource clock,
            Ticker ticker,
            StateLog log,
            Supplier<List<ServerAddress>> members,
            Supplier<String> waitsFor,
            RandomGenerator random,
            StripedRandom keyRandom,
            RpcChannels channels,
            UploadForwarder relay,
            MasterMetrics metrics,
            ExecutorService threads,
            AccessControl access,
            PeerHttpSettings outgoing) {}

    static LeaderTerm begin(
            Shared shared,
            MasterQuorum.Inheritance inheritance,
            StandbyTopology standby,
            EarlyPings pings,
            ServerAddress address) {
        ClusterController controller = new ClusterController(
                shared.config,
                shared.clock,
                shared.ticker,
                shared.log,
                inheritance,
                standby,
                pings,
                address,
                shared.random,
                shared.keyRandom,
                shared.channels,
                shared.metrics,
                shared.threads);
        VolumeLocator locator = new VolumeLocator(
                controller.topology::locate,
                controller::holders,
                shared.log::holdsLease,
                controller::expectsUnknownVolumes);
        SeaweedService service = new SeaweedService(new SeaweedService.Parts(
                controller.assigner,
                controller.defaults,
                controller.grower,
                new GrpcResponses(controller.leadership, locator, shared.access.volumeWrites()),
                controller.heartbeats,
                controller.watchers,
                new TopologyListings(
                        controller.topology,
                        locator,
                        controller::absentCollections,
                        controller::absentEcCollections,
                        shared.config.volumeSizeLimitBytes(),
                        shared.config.get(MasterConfig.DEFAULT_REPLICATION)),
                new AdminOperations(
                        controller.topology,
                        controller.collections,
                        controller.vacuumer,
                        controller.autoVacuumSwitch,
                        controller.locks),
                new Pings(
                        controller.leadership,
                        shared.members,
                        controller.topology,
                        controller.watchers.members(),
                        shared.channels,
                        shared.clock),
                configuration(shared.config),
                shared.threads));
        Routes routes = MasterRoutes.of(new MasterRoutes.Parts(
                controller.leadership,
                controller.topology,
                locator,
                controller.assigner,
                controller.grower,
                controller.collections,
                controller.vacuumer,
                shared.relay,
                controller.defaults,
                shared.access,
                shared.ticker,
                controller.keyRandom::below,
                shared.waitsFor,
                controller.repairControl::status,
                shared.config.get(MasterConfig.VOLUME_SIZE_LIMIT_MIB),
                shared.config.get(MasterConfig.GARBAGE_THRESHOLD),
                shared.threads,
                shared.config.get(MasterConfig.SERVES_HTTP),
                shared.outgoing.scheme()));
        controller.start();
        return new LeaderTerm(controller, service.bindService(), routes);
    }

    /** Returns the configuration served to servers and clients, without the leader's address. */
    static GetMasterConfigurationResponse configuration(MasterConfig config) {
        return GetMasterConfigurationResponse.newBuilder()
                .setMetricsAddress(config.get(MasterConfig.PUSH_GATEWAY))
                .setMetricsIntervalSeconds(config.get(MasterConfig.PUSH_SECONDS))
                .setDefaultReplication(
                        config.get(MasterConfig.DEFAULT_REPLICATION).toString())
                .setVolumeSizeLimitMB(config.get(MasterConfig.VOLUME_SIZE_LIMIT_MIB))
                .setVolumePreallocate(config.get(MasterConfig.PREALLOCATES_VOLUMES))
                .addAllStorageBackends(config.get(MasterConfig.TIER_BACKENDS).stream()
                        .map(backend -> StorageBackend.newBuilder()
                                .setType(backend.type())
                                .setId(backend.id())
                                .putAllProperties(backend.properties())
                                .build())
                        .toList())
                .setMaintenanceScripts(config.get(MasterConfig.SCRIPTS))
                .setMaintenanceSleepMinutes(config.get(MasterConfig.SCRIPT_MINUTES))
                .build();
    }

    /** Closes the term's heartbeat and client streams and stops its background tasks. */
    @Override
    public void close() {
        controller.close();
    }
}
