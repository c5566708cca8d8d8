package dev.kelpfs.consensus.bootstrap;

import dev.kelpfs.consensus.bootstrap.BootstrapDecision.MasterStatus;
import dev.kelpfs.consensus.bootstrap.BootstrapDecision.Step;
import dev.kelpfs.consensus.raft.MasterMember;
import dev.kelpfs.consensus.state.ReferenceState;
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
 * Asks all known masters for their status until it is clear which cluster this master belongs to, and writes that to
 * disk. One thread calls {@link #run}; all threads may query what it waits for.
 */
public final class ClusterDiscovery {
    private static final Logger LOG = LoggerFactory.getLogger(ClusterDiscovery.class);
    private static final Duration PAUSE = Duration.ofMillis(100);
    /** Pause between two requests to join while an administrator has to act. */
    private static final Duration ADMINISTRATOR_PAUSE = Duration.ofSeconds(1);
    private static final Duration CALL_LIMIT = Duration.ofSeconds(1);
    private static final Duration JOIN_LIMIT = Duration.ofSeconds(20);
    private static final int MAX_MASTERS = 64;
    /**
     * How long to listen for volume servers before a majority may found a cluster. Volume servers retry an unreachable master
     * every 200 ms, so those of a cluster that this master lost are heard within this time.
     */
    private static final Duration LISTEN_TIME = Duration.ofSeconds(2);

    private final RpcChannels channels;
    private final ExecutorService threads;
    private final BootstrapVote vote;
    private final ServerAddress self;
    private final List<ServerAddress> peers;
    private final boolean bootstrap;
    private final Ticker ticker;
    /** By HTTP address: the masters in {@code -peers}, and the members that other masters reported. */
    private final Map<String, ServerAddress> masters = new ConcurrentHashMap<>();
    private volatile String waitsFor = "the other masters have not responded yet";
    private volatile boolean needsAdministrator;
    /** The cluster id of a volume server that looks for its leader here; empty if there was none. */
    private volatile String clusterInUse = "";
    private volatile List<ServerAddress> members = List.of();

    /**
     * @param directory where the identity is stored
     * @param bootstrap true if a majority of the peers may found a cluster, unless a volume server already belongs to one
     * @param inherited state that a master of SeaweedFS left beside the directory
     * @param threads for calls to other masters; owned by the caller
     */
    public ClusterDiscovery(
            Disk disk, Path directory, StoredIdentity identity, ServerAddress address, List<ServerAddress> peers, boolean bootstrap,
            Optional<ReferenceState> inherited, RpcChannels channels, ExecutorService threads, RandomGenerator random,
            Ticker ticker) throws IOException {
        this.channels = channels;
        this.threads = threads;
        this.self = address;
        this.peers = peers;
        this.bootstrap = bootstrap;
        this.ticker = ticker;
        MasterStatus status = new MasterStatus(
                new MasterMember(address, identity.incarnation()), peers, Optional.empty(),
                inherited.map(ReferenceState::clusterId).orElse(""), inherited.map(ReferenceState::highestVolumeId).orElse(0L),
                false, Optional.empty());
        this.vote = new BootstrapVote(disk, directory, identity, status, random);
        peers.forEach(this::learn);
    }

    /** Adds masters to ask. */
    public void learn(List<ServerAddress> others) {
        others.forEach(this::learn);
    }

    private void learn(ServerAddress master) {
        if (masters.size() < MAX_MASTERS) masters.putIfAbsent(master.http(), master);
    }

    /** The status that this master reports while it belongs to no cluster. */
    public Introduction introduction() {
        return MasterStatusMessages.message(vote.status());
    }

    /**
     * Handles the introduction of another master, which may ask for an endorsement.
     *
     * @return the introduction of this master after that
     */
    public Introduction handleIntroduction(Introduction other) {
        if (!other.hasEndorsement()) return introduction();
        try {
            return MasterStatusMessages.message(vote.handleStatus(MasterStatusMessages.status(other)));
        } catch (IllegalArgumentException unreadable) {
            LOG.warn("A master sent an invalid status: {}", unreadable.getMessage());
        } catch (IOException failed) {
            LOG.error("Failed to endorse {} as the cluster founder", other.getSelf().getAddress(), failed);
        }
        return introduction();
    }

    /**
     * Notes that a volume server of this cluster looks for its leader here. Masters that are down may belong to that cluster,
     * so no new one is founded without them.
     */
    public void noteClusterInUse(String clusterId) {
        clusterInUse = clusterId;
    }

    /** What this master waits for, as text for people. */
    public String waitReason() {
        return waitsFor;
    }

    /** True if the leader adds this master only after an administrator's command. */
    public boolean needsAdmission() {
        return needsAdministrator;
    }

    /** The members of the cluster as other masters reported them; the masters in {@code -peers} before that. */
    public List<ServerAddress> masters() {
        return members.isEmpty() ? peers : members;
    }

    /**
     * Asks the masters whether this one was removed from its cluster. Only the leader's response counts.
     *
     * @param known masters to ask besides those in {@code -peers}
     * @param term the highest term that this master knows
     */
    public boolean isRemoved(UUID group, long term, List<MasterMember> known) throws InterruptedException {
        known.forEach(member -> learn(member.address()));
        return BootstrapDecision.isRemoved(member(), group, term, ask(vote.status()).values());
    }

    /** Searches until this master belongs to a cluster. The returned identity is durable. */
    public StoredIdentity run() throws IOException, InterruptedException {
        long start = ticker.nanos();
        while (vote.identity().cluster().isEmpty()) {
            boolean listening = bootstrap && ticker.since(start).compareTo(LISTEN_TIME) < 0;
            vote.bootstrap(bootstrap && !listening && clusterInUse.isEmpty());
            MasterStatus asked = vote.status();
            switch (vote.decide(asked, ask(asked))) {
                case Step.Wait(var reason) -> {
                    if (!listening) waitFor(reason + volumeServerHint());
                    TimeUnit.NANOSECONDS.sleep(PAUSE.toNanos());
                }
                case Step.AskSingle(var single) -> {
                    waitFor(single.http() + " has not yet converted to a multi-master cluster; " + ask(single).getRefusal());
                    TimeUnit.NANOSECONDS.sleep(PAUSE.toNanos());
                }
                case Step.Propose _, Step.Drop _ -> waitFor("the masters have not yet agreed on which one creates the cluster");
                case Step.Found _, Step.Belong _, Step.AskLeader _ -> waitsFor = "the masters have not elected a leader yet";
            }
        }
        return vote.identity();
    }

    private String volumeServerHint() {
        return clusterInUse.isEmpty() ? "" : ". However, a volume server belongs to cluster " + clusterInUse + ", which this master does not know; start that cluster's masters. No new cluster is created until" + " all masters in -peers respond, even with -raftBootstrap";
    }

    /**
     * Asks the leader to add this master until it is a member.
     *
     * @param isMember checked before every attempt
     */
    public void join(BooleanSupplier isMember) throws InterruptedException {
        while (!isMember.getAsBoolean()) {
            MasterStatus asked = vote.status();
            switch (BootstrapDecision.next(asked, ask(asked))) {
                case Step.AskLeader(var _, var leader) -> {
                    JoinResponse answer = ask(leader);
                    needsAdministrator = answer.getNeedsAPerson();
                    String refusal = answer.getRefusal();
                    waitFor(refusal.isEmpty() ? "leader " + leader.http() + " is bringing this master up to date" : refusal);
                }
                case Step.Belong _ -> waitFor("the leader has not sent the log yet");
                case Step.Propose _, Step.Drop _, Step.Found _ ->
                        waitFor("no master knows the cluster that this master requested to join");
                case Step.Wait(var reason) -> waitFor(reason);
                case Step.AskSingle(var single) -> waitFor(single.http() + " has not yet converted to a multi-master cluster");
            }
            TimeUnit.NANOSECONDS.sleep((needsAdministrator ? ADMINISTRATOR_PAUSE : PAUSE).toNanos());
        }
        needsAdministrator = false;
        waitsFor = "";
    }

    private void waitFor(String reason) {
        if (reason.equals(waitsFor)) return;
        waitsFor = reason;
        LOG.info("This master has not joined a cluster yet: {}", reason);
    }

    /** Masters in {@code -peers} that belong to another cluster than this group, with its id, as text for people. */
    public List<String> foreignMasters(UUID group) throws InterruptedException {
        Map<ServerAddress, MasterStatus> answers = introduce(vote.status().with(Optional.empty()));
        answers.keySet().removeIf(asked -> peers.stream().noneMatch(asked::isSameServer));
        return BootstrapDecision.foreignMasters(group, answers);
    }

    private Map<ServerAddress, MasterStatus> ask(MasterStatus asked) throws InterruptedException {
        Map<ServerAddress, MasterStatus> answers = introduce(asked);
        answers.values().stream()
                .flatMap(answer -> answer.cluster().stream())
                .filter(known -> known.leader().isPresent())
                .max(Comparator.comparingLong(BootstrapDecision.Known::term))
                .ifPresent(newest -> members = newest.members().stream().map(MasterMember::address).toList());
        members.forEach(this::learn);
        return answers;
    }

    private Map<ServerAddress, MasterStatus> introduce(MasterStatus asked) throws InterruptedException {
        Map<ServerAddress, MasterStatus> answers = new ConcurrentHashMap<>();
        List<ServerAddress> others = masters.values().stream().filter(peer -> !peer.isSameServer(self)).toList();
        CountDownLatch open = new CountDownLatch(others.size());
        Introduction introduction = MasterStatusMessages.message(asked);
        for (ServerAddress peer : others) {
            threads.execute(() -> {
                try {
                    answers.put(peer, MasterStatusMessages.status(stub(peer, CALL_LIMIT).introduce(introduction)));
                } catch (StatusRuntimeException | IllegalArgumentException noAnswer) {
                    LOG.debug("{} did not report its status: {}", peer, noAnswer.getMessage());
                } finally {
                    open.countDown();
                }
            });
        }
        open.await();
        return new HashMap<>(answers);
    }

    private JoinResponse ask(ServerAddress leader) {
        try {
            JoinRequest.Builder request = JoinRequest.newBuilder().setSelf(member().message());
            peers.forEach(peer -> request.addPeers(peer.withBothPorts()));
            return stub(leader, JOIN_LIMIT).join(request.build());
        } catch (StatusRuntimeException failed) {
            return JoinResponse.newBuilder()
                    .setRefusal("leader " + leader.http() + " did not admit this master: " + GrpcStatusText.of(failed.getStatus()))
                            .build();
        }
    }

    private MastersBlockingStub stub(ServerAddress peer, Duration limit) {
        return MastersGrpc.newBlockingStub(channels.to(peer)).withDeadlineAfter(limit.toMillis(), TimeUnit.MILLISECONDS);
    }

    private MasterMember member() {
        return vote.status().self();
    }

    /** A random UUID, version 4. */
    public UUID randomId() {
        return vote.randomId();
    }
}
