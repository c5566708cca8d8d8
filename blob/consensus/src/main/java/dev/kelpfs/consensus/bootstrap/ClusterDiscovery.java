package dev.kelpfs.consensus.bootstrap;

import dev.kelpfs.consensus.bootstrap.BootstrapDecision.MasterStatus;
import dev.kelpfs.consensus.bootstrap.BootstrapDecision.Step;
import dev.kelpfs.consensus.raft.MemberId;
import dev.kelpfs.consensus.raft.MemberRoutes;
import dev.kelpfs.consensus.state.SeaweedState;
import dev.kelpfs.core.ServerAddress;
import dev.kelpfs.core.Ticker;
import dev.kelpfs.disk.Disk;
import dev.kelpfs.rpc.GrpcStatusText;
import dev.kelpfs.rpc.RpcChannels;
import dev.kelpfs.wire.kelp.Introduction;
import dev.kelpfs.wire.kelp.JoinRequest;
import dev.kelpfs.wire.kelp.JoinResponse;
import dev.kelpfs.wire.kelp.MastersGrpc;
import dev.kelpfs.wire.kelp.MastersGrpc.MastersBlockingStub;
import io.grpc.StatusRuntimeException;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.random.RandomGenerator;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Polls all known masters until it is clear which cluster this master belongs to, and persists the result. One thread
 * calls {@link #run}; any thread may query the wait reason.
 */
public final class ClusterDiscovery {
    private static final Logger LOG = LoggerFactory.getLogger(ClusterDiscovery.class);
    private static final Duration POLL_INTERVAL = Duration.ofMillis(100);
    /** Interval between join requests while administrator action is required. */
    private static final Duration ADMISSION_POLL_INTERVAL = Duration.ofSeconds(1);

    private static final Duration CALL_TIMEOUT = Duration.ofSeconds(1);
    private static final Duration JOIN_TIMEOUT = Duration.ofSeconds(20);
    private static final int MAX_MASTERS = 64;
    /**
     * How long to wait for volume servers to connect before a majority may create a cluster. If this master lost its
     * state, the volume servers of the existing cluster will connect within this time, because they retry every 200 ms.
     */
    private static final Duration LISTEN_TIME = Duration.ofSeconds(2);

    private final RpcChannels channels;
    private final ExecutorService threads;
    private final BootstrapVote vote;
    private final ServerAddress self;
    private final List<ServerAddress> peers;
    private final boolean bootstrap;
    private final Ticker ticker;
    private final MemberRoutes routes;
    /** The masters in {@code -peers} and the members reported by other masters, keyed by HTTP address. */
    private final Map<String, ServerAddress> masters = new ConcurrentHashMap<>();

    private volatile String waitReason = "the other masters have not responded yet";
    private volatile boolean needsAdministrator;
    /** The cluster id of a volume server that contacted this master in search of its leader, or empty if none has. */
    private volatile String clusterInUse = "";

    private volatile List<ServerAddress> members = List.of();

    /**
     * Creates the cluster discovery for a master.
     *
     * @param directory the directory in which the identity is stored
     * @param bootstrap whether a majority of the peers may create a cluster, unless a volume server reports an existing
     *     cluster
     * @param inherited state that a SeaweedFS master left in the parent directory
     * @param routes learns the addresses of the masters that respond
     * @param threads runs calls to other masters; owned by the caller
     */
    public ClusterDiscovery(
            Disk disk,
            Path directory,
            StoredIdentity identity,
            ServerAddress address,
            List<ServerAddress> peers,
            boolean bootstrap,
            Optional<SeaweedState> inherited,
            RpcChannels channels,
            MemberRoutes routes,
            ExecutorService threads,
            RandomGenerator random,
            Ticker ticker)
            throws IOException {
        this.channels = channels;
        this.routes = routes;
        this.threads = threads;
        this.self = address;
        this.peers = peers;
        this.bootstrap = bootstrap;
        this.ticker = ticker;
        MasterStatus status = new MasterStatus(
                new MemberId(address, identity.incarnation()),
                peers,
                Optional.empty(),
                inherited.map(SeaweedState::clusterId).orElse(""),
                inherited.map(SeaweedState::highestVolumeId).orElse(0L),
                false,
                Optional.empty());
        this.vote = new BootstrapVote(disk, directory, identity, status, random);
        peers.forEach(this::learn);
    }

    /** Adds masters to poll. */
    public void learn(List<ServerAddress> others) {
        others.forEach(this::learn);
    }

    private void learn(ServerAddress master) {
        if (masters.size() < MAX_MASTERS) masters.putIfAbsent(master.http(), master);
    }

    /** Returns the status that this master reports while it has no cluster. */
    public Introduction introduction() {
        return MasterStatusMessages.message(vote.status());
    }

    /**
     * Handles another master's status message, which may request an endorsement.
     *
     * @return this master's status after handling the message
     */
    public Introduction handleIntroduction(Introduction other) {
        if (!other.hasEndorsement()) return introduction();
        try {
            return MasterStatusMessages.message(vote.handleStatus(MasterStatusMessages.status(other)));
        } catch (IllegalArgumentException e) {
            LOG.warn("A master sent an invalid status: {}", e.getMessage());
        } catch (IOException e) {
            LOG.error(
                    "Failed to endorse {} as the cluster founder",
                    other.getSelf().getAddress(),
                    e);
        }
        return introduction();
    }

    /**
     * Records that a volume server from the given cluster has contacted this master. The offline masters may belong to
     * that cluster, so from then on no new cluster is created without them.
     */
    public void noteClusterInUse(String clusterId) {
        clusterInUse = clusterId;
    }

    /** Returns a user-facing description of what this master is waiting for. */
    public String waitReason() {
        return waitReason;
    }

    /** Returns whether the leader requires an administrator's command to add this master. */
    public boolean needsAdmission() {
        return needsAdministrator;
    }

    /**
     * Returns the cluster members reported by other masters, or the masters in {@code -peers} if no members have been
     * reported yet.
     */
    public List<ServerAddress> masters() {
        return members.isEmpty() ? peers : members;
    }

    /**
     * Queries the other masters to find out whether this master has been removed from its cluster. Only the leader's
     * response is trusted.
     *
     * @param known masters to query in addition to those in {@code -peers}
     * @param term the highest term known to this master
     */
    public boolean isRemoved(UUID group, long term, List<MemberId> known) throws InterruptedException {
        known.forEach(member -> learn(member.address()));
        return BootstrapDecision.isRemoved(
                member(), group, term, query(vote.status()).values());
    }

    /** Polls until this master belongs to a cluster. The returned identity is durable. */
    public StoredIdentity run() throws IOException, InterruptedException {
        long start = ticker.nanos();
        while (vote.identity().cluster().isEmpty()) {
            boolean listening = bootstrap && ticker.since(start).compareTo(LISTEN_TIME) < 0;
            vote.bootstrap(bootstrap && !listening && clusterInUse.isEmpty());
            MasterStatus queried = vote.status();
            switch (vote.decide(queried, query(queried))) {
                case Step.Wait(var reason) -> {
                    if (!listening) waitFor(reason + volumeServerHint());
                    TimeUnit.NANOSECONDS.sleep(POLL_INTERVAL.toNanos());
                }
                case Step.RequestExpansion(var single) -> {
                    waitFor(single.http() + " has not yet converted to a multi-master cluster; "
                            + query(single).getRefusal());
                    TimeUnit.NANOSECONDS.sleep(POLL_INTERVAL.toNanos());
                }
                case Step.Propose _, Step.WithdrawEndorsement _ ->
                    waitFor("the masters have not yet agreed on which one creates the cluster");
                case Step.CreateCluster _, Step.JoinAsFounder _, Step.RequestJoin _ ->
                    waitReason = "the masters have not elected a leader yet";
            }
        }
        return vote.identity();
    }

    private String volumeServerHint() {
        return clusterInUse.isEmpty()
                ? ""
                : ". However, a volume server belongs to cluster " + clusterInUse
                        + ", which this master does not know; start that cluster's masters. No new cluster is created until"
                        + " all masters in -peers respond, even with -raftBootstrap";
    }

    /**
     * Sends join requests to the leader until this master is a member.
     *
     * @param isMember checked before every attempt
     */
    public void join(BooleanSupplier isMember) throws InterruptedException {
        while (!isMember.getAsBoolean()) {
            MasterStatus queried = vote.status();
            switch (BootstrapDecision.next(queried, query(queried))) {
                case Step.RequestJoin(var _, var leader) -> {
                    JoinResponse response = query(leader);
                    needsAdministrator = response.getNeedsAPerson();
                    String rejection = response.getRefusal();
                    waitFor(
                            rejection.isEmpty()
                                    ? "leader " + leader.http() + " is bringing this master up to date"
                                    : rejection);
                }
                case Step.JoinAsFounder _ -> waitFor("the leader has not sent the log yet");
                case Step.Propose _, Step.WithdrawEndorsement _, Step.CreateCluster _ ->
                    waitFor("no master knows the cluster that this master requested to join");
                case Step.Wait(var reason) -> waitFor(reason);
                case Step.RequestExpansion(var single) ->
                    waitFor(single.http() + " has not yet converted to a multi-master cluster");
            }
            TimeUnit.NANOSECONDS.sleep((needsAdministrator ? ADMISSION_POLL_INTERVAL : POLL_INTERVAL).toNanos());
        }
        needsAdministrator = false;
        waitReason = "";
    }

    private void waitFor(String reason) {
        if (reason.equals(waitReason)) return;
        waitReason = reason;
        LOG.info("This master has not joined a cluster yet: {}", reason);
    }

    /**
     * Returns the masters in {@code -peers} that belong to a different cluster, each formatted for display with its
     * cluster id.
     */
    public List<String> foreignMasters(UUID group) throws InterruptedException {
        Map<ServerAddress, MasterStatus> responses = introduce(vote.status().with(Optional.empty()));
        responses.keySet().removeIf(queried -> peers.stream().noneMatch(queried::isSameServer));
        return BootstrapDecision.foreignMasters(group, responses);
    }

    private Map<ServerAddress, MasterStatus> query(MasterStatus queried) throws InterruptedException {
        Map<ServerAddress, MasterStatus> responses = introduce(queried);
        responses.values().stream()
                .flatMap(response -> response.cluster().stream())
                .filter(known -> known.leader().isPresent())
                .max(Comparator.comparingLong(BootstrapDecision.KnownCluster::term))
                .ifPresent(newest -> members =
                        newest.members().stream().map(MemberId::address).toList());
        members.forEach(this::learn);
        return responses;
    }

    private Map<ServerAddress, MasterStatus> introduce(MasterStatus queried) throws InterruptedException {
        Map<ServerAddress, MasterStatus> responses = new ConcurrentHashMap<>();
        List<ServerAddress> others = masters.values().stream()
                .filter(peer -> !peer.isSameServer(self))
                .toList();
        CountDownLatch pending = new CountDownLatch(others.size());
        Introduction introduction = MasterStatusMessages.message(queried);
        for (ServerAddress peer : others) {
            threads.execute(() -> {
                try {
                    MasterStatus status =
                            MasterStatusMessages.status(stub(peer, CALL_TIMEOUT).introduce(introduction));
                    routes.learn(status.self());
                    responses.put(peer, status);
                } catch (StatusRuntimeException | IllegalArgumentException e) {
                    LOG.debug("{} did not report its status: {}", peer, e.getMessage());
                } finally {
                    pending.countDown();
                }
            });
        }
        pending.await();
        return new HashMap<>(responses);
    }

    private JoinResponse query(ServerAddress leader) {
        try {
            JoinRequest.Builder request = JoinRequest.newBuilder().setSelf(member().message());
            peers.forEach(peer -> request.addPeers(peer.withBothPorts()));
            return stub(leader, JOIN_TIMEOUT).join(request.build());
        } catch (StatusRuntimeException e) {
            return JoinResponse.newBuilder()
                    .setRefusal("leader " + leader.http() + " did not admit this master: "
                            + GrpcStatusText.of(e.getStatus()))
                    .build();
        }
    }

    private MastersBlockingStub stub(ServerAddress peer, Duration timeout) {
        return MastersGrpc.newBlockingStub(channels.to(peer))
                .withDeadlineAfter(timeout.toMillis(), TimeUnit.MILLISECONDS);
    }

    private MemberId member() {
        return vote.status().self();
    }

    /** Returns a random version 4 UUID. */
    public UUID randomId() {
        return vote.randomId();
    }
}
