package dev.kelpfs.system;

import dev.kelpfs.core.ServerAddress;
import dev.kelpfs.rpc.RpcChannels;
import dev.kelpfs.rpc.RpcRuntime;
import dev.kelpfs.testkit.Await;
import dev.kelpfs.testkit.TestDirectory;
import dev.kelpfs.testkit.net.Flow;
import dev.kelpfs.testkit.net.PortPair;
import dev.kelpfs.testkit.net.SimulatedNetwork;
import dev.kelpfs.wire.kelp.FilerGroupGrpc;
import dev.kelpfs.wire.kelp.FilerGroupMember;
import dev.kelpfs.wire.kelp.FilerGroupStatus;
import dev.kelpfs.wire.kelp.FilerGroupStatusRequest;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.ZonedDateTime;
import java.time.format.DateTimeFormatter;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** Three {@code weed server -s3} processes in a simulated network, whose gateways accept anonymous requests. */
final class GatewayCluster implements AutoCloseable {
    private static final int NODES = 3;
    private static final long STATUS_TIMEOUT_SECONDS = 5;

    record Node(Machine machine, PortPair volumePorts, PortPair filerPorts, PortPair s3Ports) {
        String filer() {
            return SimulatedNetwork.name(machine.number()) + ":" + filerPorts.http();
        }

        String s3() {
            return SimulatedNetwork.name(machine.number()) + ":" + s3Ports.http();
        }
    }

    private final SimulatedNetwork network;
    private final Path identities;
    private final Optional<SharedDatabase> database;
    private final List<Node> nodes = new ArrayList<>();
    private final List<PortPair> reserved = new ArrayList<>();
    private final HttpFiles http = new HttpFiles();
    private final ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor();
    private final RpcRuntime rpc = RpcRuntime.start(1, threads);

    /** Creates a cluster whose filers replicate their embedded stores. */
    GatewayCluster(TestDirectory directory) throws IOException {
        this(directory, Optional.empty());
    }

    /** Creates a cluster whose filers may share a database, which the caller closes. */
    GatewayCluster(TestDirectory directory, Optional<SharedDatabase> database) throws IOException {
        this(directory, database, NODES);
    }

    /** Creates a cluster of another size. A single node keeps one replica. */
    GatewayCluster(TestDirectory directory, Optional<SharedDatabase> database, int size) throws IOException {
        this.database = database;
        network = new SimulatedNetwork(directory.path(), size);
        identities = Files.writeString(directory.resolve("identities.json"), """
                {"identities": [{"name": "anonymous", "actions": ["Admin", "Read", "Write", "List"]}]}
                """);
        for (int number = 1; number <= size; number++) {
            List<PortPair> ports = List.of(PortPair.reserve(), PortPair.reserve(), PortPair.reserve());
            reserved.addAll(ports);
            nodes.add(
                    new Node(new Machine(directory, network, number, ports), ports.get(0), ports.get(1), ports.get(2)));
            if (database.isPresent()) database.get().connect(nodes.getLast().machine);
        }
    }

    List<Node> nodes() {
        return List.copyOf(nodes);
    }

    List<Node> others(Node node) {
        return nodes.stream().filter(other -> other != node).toList();
    }

    SimulatedNetwork network() {
        return network;
    }

    /** Sets the forwarding mode between a node and all other servers. Clients can still reach it. */
    void setFlow(Node node, Flow outbound, Flow inbound) {
        for (Node other : others(node)) {
            network.send(node.machine.number(), other.machine.number(), outbound);
            network.send(other.machine.number(), node.machine.number(), inbound);
        }
        database.ifPresent(shared -> shared.setFlow(node.machine, outbound, inbound));
    }

    /**
     * Ends a partition that has dropped bytes. Its connections are reset, because nothing retransmits those bytes, and
     * both ends of an unfinished handshake would wait for each other.
     */
    void reconnect(Node node) {
        for (Node other : others(node)) {
            network.refuse(node.machine.number(), other.machine.number());
            network.refuse(other.machine.number(), node.machine.number());
        }
        network.heal();
        database.ifPresent(shared -> shared.reconnect(node.machine));
    }

    /** Returns how far a node's clock is ahead of this one, to within a few seconds. */
    Duration skew(Node node) throws IOException, InterruptedException {
        String date = http.get(node.s3() + "/readyz").header("Date");
        return Duration.between(Instant.now(), ZonedDateTime.parse(date, DateTimeFormatter.RFC_1123_DATE_TIME));
    }

    /** Starts a node without waiting. */
    void start(Node node) {
        node.machine.run(
                "server",
                "-s3",
                "-dir=" + node.machine.data(),
                "-master.peers="
                        + nodes.stream().map(each -> each.machine.address()).collect(Collectors.joining(",")),
                "-master.defaultReplication=" + (nodes.size() == 1 ? "000" : "001"),
                "-master.electionTimeout=1s",
                "-volume.port=" + node.volumePorts.http(),
                "-volume.max=1000",
                "-volume.preStopSeconds=0",
                "-filer.port=" + node.filerPorts.http(),
                "-s3.port=" + node.s3Ports.http(),
                "-s3.config=" + identities);
    }

    /**
     * Waits until the cluster tolerates a failure: every node is ready, and votes in the masters' group and in the
     * filers'.
     *
     * @return the metadata leader, or the node that owns the database
     */
    Node awaitHealthy() throws InterruptedException {
        for (Node node : nodes) {
            Await.until(
                    node.s3() + " is ready",
                    Await.MAX_TIMEOUT,
                    () -> http.get(node.s3() + "/readyz").status() == 200);
            Await.until(node.machine + " is a member of the masters' group", Await.MAX_TIMEOUT, () -> {
                var status =
                        http.get(node.machine.address() + "/cluster/status").json();
                return !status.path("Leader").asString("").isEmpty()
                        && status.path("WaitsFor").asString("").isEmpty();
            });
        }
        if (nodes.size() == 1) return nodes.getFirst();
        if (database.isPresent()) return Await.value("one filer is active", Await.MAX_TIMEOUT, this::activeFiler);
        return Await.value("all filers vote and agree on their leader", Await.MAX_TIMEOUT, this::agreedLeader);
    }

    private Optional<Node> activeFiler() {
        Pattern roles = Pattern.compile("metadata is stored in|returning to standby|this filer is on standby");
        List<Node> active = nodes.stream()
                .filter(node -> node.machine
                        .log()
                        .findLast(roles)
                        .filter(line -> !line.contains("standby"))
                        .isPresent())
                .toList();
        return active.size() == 1 ? Optional.of(active.getFirst()) : Optional.empty();
    }

    private Optional<Node> agreedLeader() {
        List<String> leaders = new ArrayList<>();
        // New channels have no reconnect backoff from the time when a node was down.
        try (RpcChannels channels = new RpcChannels(rpc)) {
            for (Node node : nodes) {
                FilerGroupStatus status = FilerGroupGrpc.newBlockingStub(
                                channels.to(ServerAddress.parse(SimulatedNetwork.reach(node.filer()))))
                        .withDeadlineAfter(STATUS_TIMEOUT_SECONDS, TimeUnit.SECONDS)
                        .status(FilerGroupStatusRequest.getDefaultInstance());
                long voters = status.getMembersList().stream()
                        .filter(FilerGroupMember::getIsVoter)
                        .count();
                if (voters != nodes.size() || status.getLeader().isEmpty()) return Optional.empty();
                leaders.add(ServerAddress.parse(status.getLeader()).http());
            }
        }
        return nodes.stream()
                .filter(node -> leaders.stream().allMatch(node.filer()::equals))
                .findFirst();
    }

    @Override
    public void close() {
        nodes.forEach(node -> node.machine.close());
        reserved.forEach(PortPair::close);
        network.close();
        http.close();
        rpc.close();
        threads.shutdownNow();
    }
}
