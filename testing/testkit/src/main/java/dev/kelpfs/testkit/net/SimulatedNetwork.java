package dev.kelpfs.testkit.net;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Simulates several machines on one host, connected by links that can fail independently in each direction.
 *
 * <p>Machine n is named {@code m<n>} and has the address {@code 127.0.2.<n>}. It reaches machine k through a proxy that
 * listens on the same ports at {@code 127.1.<n>.<k>}, so the address identifies both sender and receiver.
 * {@link #javaOption} places a Java process on a machine by giving it a dedicated hosts file. Needs no privileges, but
 * requires Linux, which treats all of 127.0.0.0/8 as loopback. Clients outside the network, such as tests, can always
 * reach every machine through {@link #reach}. Thread-safe.
 */
public final class SimulatedNetwork implements AutoCloseable {
    private static final int MAX_MACHINES = 250;
    private static final String HOSTS_OPTION = "-Djdk.net.hosts.file=";
    private static final String OUTSIDE = "outside";
    private static final Pattern NAME = Pattern.compile("^m(\\d+):");

    private final Path directory;
    private final int machines;
    /** Ports of the machines that have joined. */
    @GuardedBy("this")
    private final Map<Integer, List<Integer>> joined = new HashMap<>();

    @GuardedBy("this")
    private final List<Link> links = new ArrayList<>();

    /** The proxy for connections from one machine to one port of another machine. */
    private record Link(int sender, int receiver, TcpProxy proxy) {
        boolean affects(int machine) {
            return sender == machine || receiver == machine;
        }
    }

    /**
     * Creates a network.
     *
     * @param directory existing directory for the hosts files
     * @param machines maximum number of machines, 1 to 250; all their names resolve from the start
     */
    public SimulatedNetwork(Path directory, int machines) {
        if (machines < 1 || machines > MAX_MACHINES) {
            throw new IllegalArgumentException(
                    "machine count must be between 1 and " + MAX_MACHINES + ", got " + machines);
        }
        this.directory = directory;
        this.machines = machines;
        try {
            Files.writeString(hostsFile(OUTSIDE), hosts(0));
        } catch (IOException e) {
            throw new UncheckedIOException("failed to write a hosts file in " + directory, e);
        }
    }

    /** Returns a machine's host name. */
    public static String name(int machine) {
        return "m" + machine;
    }

    /** Returns the JVM option that places a process on a machine. The machine must already have joined the network. */
    public String javaOption(int machine) {
        return HOSTS_OPTION + hostsFile(name(machine));
    }

    /** Like {@link #javaOption}, but for a process outside the network, which can always reach every machine. */
    public String javaOptionOutside() {
        return HOSTS_OPTION + hostsFile(OUTSIDE);
    }

    /**
     * Translates an address such as {@code m2:8080/3,01637037d6} for clients outside the network. Text that does not
     * start with a machine name and port is returned unchanged.
     */
    public static String reach(String hostAndRest) {
        Matcher name = NAME.matcher(hostAndRest);
        return name.find()
                ? address(Integer.parseInt(name.group(1))) + hostAndRest.substring(name.end() - 1)
                : hostAndRest;
    }

    /**
     * Connects a machine to all machines that have already joined.
     *
     * @param ports the ports on which it listens or will listen
     */
    public synchronized void join(int machine, List<Integer> ports) throws IOException {
        if (machine < 1 || machine > machines)
            throw new IllegalArgumentException("machine must be between 1 and " + machines);
        if (joined.containsKey(machine)) throw new IllegalArgumentException(name(machine) + " has already joined");
        Files.writeString(hostsFile(name(machine)), hosts(machine));
        for (Map.Entry<Integer, List<Integer>> other : joined.entrySet()) {
            for (int port : ports) links.add(link(other.getKey(), machine, port));
            for (int port : other.getValue()) links.add(link(machine, other.getKey(), port));
        }
        joined.put(machine, List.copyOf(ports));
    }

    /** Permanently removes a machine: resets its connections and refuses new ones. */
    public synchronized void leave(int machine) {
        joined.remove(machine);
        links.stream().filter(link -> link.affects(machine)).forEach(link -> link.proxy.close());
        links.removeIf(link -> link.affects(machine));
    }

    /**
     * Sets the forwarding mode for all traffic from one machine to another, regardless of which side opened the
     * connection.
     */
    public void send(int from, int to, Flow flow) {
        apply(link -> link.sender == from && link.receiver == to, proxy -> proxy.toReceiver(flow));
        apply(link -> link.sender == to && link.receiver == from, proxy -> proxy.toSender(flow));
    }

    /** Resets all connections that one machine has opened to another, and refuses new ones. */
    public void refuse(int from, int to) {
        apply(link -> link.sender == from && link.receiver == to, proxy -> {
            proxy.refuseNew();
            proxy.cut();
        });
    }

    /**
     * Records whether a machine's process is running. While it is not, its proxies refuse new connections, as closed
     * ports would. Open connections are unaffected.
     */
    public void listening(int machine, boolean isRunning) {
        apply(link -> link.receiver == machine, isRunning ? SimulatedNetwork::accept : TcpProxy::refuseNew);
    }

    /**
     * Clears all faults, so that all links forward traffic and accept connections again. Connections that lost bytes
     * are reset as soon as new data arrives.
     */
    public void heal() {
        apply(_ -> true, proxy -> {
            proxy.setBoth(Flow.PASS);
            accept(proxy);
        });
    }

    private static void accept(TcpProxy proxy) {
        try {
            proxy.acceptNew();
        } catch (IOException e) {
            throw new UncheckedIOException("the address of " + proxy + " was taken in the meantime", e);
        }
    }

    private synchronized void apply(Predicate<Link> filter, Consumer<TcpProxy> action) {
        links.stream().filter(filter).map(Link::proxy).forEach(action);
    }

    private static Link link(int sender, int receiver, int port) throws IOException {
        return new Link(
                sender,
                receiver,
                TcpProxy.start(
                        name(sender),
                        name(receiver),
                        new InetSocketAddress(seenBy(sender, receiver), port),
                        new InetSocketAddress(address(receiver), port)));
    }

    private Path hostsFile(String of) {
        return directory.resolve("hosts-" + of);
    }

    /**
     * Returns the content of a hosts file.
     *
     * @param self the machine number; 0 for outside the network
     */
    private String hosts(int self) {
        StringBuilder lines = new StringBuilder("127.0.0.1 localhost\n");
        for (int machine = 1; machine <= machines; machine++) {
            String address = self == 0 || machine == self ? address(machine) : seenBy(self, machine);
            lines.append(address).append(' ').append(name(machine)).append('\n');
        }
        return lines.toString();
    }

    private static String address(int machine) {
        return "127.0.2." + machine;
    }

    private static String seenBy(int machine, int other) {
        return "127.1." + machine + "." + other;
    }

    @Override
    public synchronized void close() {
        links.forEach(link -> link.proxy.close());
        links.clear();
        joined.clear();
    }
}
