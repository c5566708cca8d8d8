package dev.kelpfs.master.simulation;

import dev.kelpfs.testkit.Seed;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;

/**
 * The simulated network. Each connection has a separate random stream, so the order in which a process writes to its
 * connections does not matter.
 */
final class Network {
    private static final long MIN_NANOS = 50_000;
    private static final int DEFAULT_NANOS = 1_500_000;
    private static final int SLOW_NANOS = 40_000_000;
    private static final int RETRANSMIT_NANOS = 250_000_000;
    private static final double SLOW_PROBABILITY = 0.03;
    private static final double RETRANSMIT_PROBABILITY = 0.002;
    private static final double LOSS_PROBABILITY = 0.005;

    private final VirtualTime time;
    private final Seed seed;
    private final Map<String, Machine> byGrpcAddress = new HashMap<>();
    private final Map<String, Link> links = new LinkedHashMap<>();

    /**
     * A message held back by a partition.
     *
     * @param isReset whether it is a connection reset, which a machine sends whenever it is contacted on an unknown
     *     connection
     */
    private record QueuedMessage(Runnable sending, boolean isReset) {}

    /** A one-way link between two machines. */
    private final class Link {
        private final SplittableRandom random;
        private final List<QueuedMessage> waiting = new ArrayList<>();
        private final Machine from;
        private final Machine to;
        private boolean cut;

        Link(Machine from, Machine to, String name) {
            this.from = from;
            this.to = to;
            this.random = seed.derive(name.hashCode()).random();
        }
    }

    /** One direction of a connection; messages arrive in order. */
    final class Flow {
        private final Link link;
        private final SplittableRandom random;
        private long lastArrival;

        private Flow(Link link) {
            this.link = link;
            this.random = link.random.split();
        }

        /** Sends a message, which arrives in order but may be delayed. */
        void send(Runnable arrival) {
            send(arrival, false);
        }

        /** Resets the connection. */
        void reset(Runnable arrival) {
            send(arrival, true);
        }

        private void send(Runnable arrival, boolean isReset) {
            if (link.cut) {
                link.waiting.add(new QueuedMessage(() -> send(arrival, isReset), isReset));
                return;
            }
            lastArrival = Math.max(time.nanos() + delay(random), lastArrival + 1);
            time.after(lastArrival - time.nanos(), arrival);
        }
    }

    /** Opens one direction of a new connection. */
    Flow flow(Machine from, Machine to) {
        return new Flow(link(from, to));
    }

    private static long delay(SplittableRandom random) {
        double kind = random.nextDouble();
        int max =
                kind < RETRANSMIT_PROBABILITY ? RETRANSMIT_NANOS : kind < SLOW_PROBABILITY ? SLOW_NANOS : DEFAULT_NANOS;
        return MIN_NANOS + random.nextInt(max);
    }

    Network(VirtualTime time, Seed seed) {
        this.time = time;
        this.seed = seed;
    }

    void add(Machine machine) {
        byGrpcAddress.put(machine.address.grpc(), machine);
    }

    Machine at(String grpcAddress) {
        Machine machine = byGrpcAddress.get(grpcAddress);
        if (machine == null) throw new IllegalArgumentException("no machine with address " + grpcAddress);
        return machine;
    }

    private Link link(Machine from, Machine to) {
        return links.computeIfAbsent(from.name + ">" + to.name, name -> new Link(from, to, name));
    }

    boolean isCut(Machine from, Machine to) {
        return link(from, to).cut;
    }

    /** Returns whether the machine can exchange messages with all other machines. */
    boolean reachesAll(Machine machine) {
        return links.values().stream().noneMatch(link -> link.cut && (link.from == machine || link.to == machine));
    }

    /** Drops all messages in this direction. */
    void cut(Machine from, Machine to) {
        link(from, to).cut = true;
        mark(from, to);
    }

    /** Restores this direction and delivers the messages queued on open connections. */
    void heal(Machine from, Machine to) {
        Link link = link(from, to);
        if (!link.cut) return;
        link.cut = false;
        mark(from, to);
        List<QueuedMessage> waiting = List.copyOf(link.waiting);
        link.waiting.clear();
        waiting.forEach(one -> one.sending.run());
    }

    /** Drops the undelivered messages of a machine that has lost power. */
    void powerLost(Machine machine) {
        links.values().stream()
                .filter(link -> link.from == machine)
                .forEach(link -> link.waiting.removeIf(one -> !one.isReset));
    }

    private void mark(Machine from, Machine to) {
        from.recordFault(time.nanos());
        to.recordFault(time.nanos());
    }

    /** Sends a single message, which may be lost. */
    void post(Machine from, Machine to, Runnable arrival) {
        Link link = link(from, to);
        long delay = delay(link.random);
        boolean lost = link.random.nextDouble() < LOSS_PROBABILITY;
        if (!link.cut && !lost) time.after(delay, arrival);
    }
}
