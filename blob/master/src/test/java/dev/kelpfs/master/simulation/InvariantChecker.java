package dev.kelpfs.master.simulation;

import dev.kelpfs.consensus.state.ApplyResult;
import dev.kelpfs.consensus.state.Leadership;
import dev.kelpfs.core.FileId;
import dev.kelpfs.master.simulation.ConsensusDisk.Entry;
import dev.kelpfs.wire.kelp.MasterCommand;
import dev.kelpfs.wire.master.AssignResponse;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Deque;
import java.util.HashMap;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Set;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * Records all events and checks them against the invariants. The first violation ends the simulation.
 *
 * <p>The invariants: keys and volume ids are unique; ids are assigned only for registered volumes, only by the leader
 * of the latest term while it holds its lease, and only from ranges reserved in that term; no files are assigned to
 * servers that have long been down; all masters apply the same entries; volumes stay registered as long as a server has
 * them; acknowledged files can be found ({@link StoredFiles}).
 */
final class InvariantChecker {
    /** Number of trace lines shown after a failure. */
    private static final int TAIL = Integer.getInteger("kelp.simulation.tail", 60);

    private final VirtualTime time;
    private final Deque<String> tail = new ArrayDeque<>();
    private final List<Entry> appliedEntries = new ArrayList<>();
    private final Map<Long, Machine> leaders = new HashMap<>();
    private final NavigableMap<Long, Long> keys = new TreeMap<>();
    /** Maps the first key of each range to the term in which it was reserved. */
    private final NavigableMap<Long, Long> reservedIn = new TreeMap<>();

    private final Set<AssignResponse> forwarded = Collections.newSetFromMap(new IdentityHashMap<>());
    private @Nullable String violation;
    private @Nullable Throwable cause;
    private long fingerprint;
    private long issuedTerm;
    private int issued;
    private @Nullable Cluster cluster;
    private @Nullable StoredFiles files;

    InvariantChecker(VirtualTime time) {
        this.time = time;
    }

    void watch(Cluster watched, StoredFiles stored) {
        cluster = watched;
        files = stored;
    }

    private StoredFiles files() {
        StoredFiles known = files;
        if (known == null) throw new IllegalStateException("watch() has not been called");
        return known;
    }

    private Cluster cluster() {
        Cluster known = cluster;
        if (known == null) throw new IllegalStateException("watch() has not been called");
        return known;
    }

    /** Adds a line to the trace that is shown on failure. */
    void note(String what) {
        String line = time.nanos() / 1_000_000 + " ms: " + what;
        fingerprint = fingerprint * 31 + line.hashCode() * 17L + time.nanos();
        if (tail.size() == TAIL) tail.poll();
        tail.add(line);
    }

    void bug(String where, Throwable bug) {
        if (violation != null) return;
        violation = "no thread dies: uncaught exception in " + where;
        cause = bug;
    }

    /**
     * Records a violation.
     *
     * @param invariant description of the invariant
     * @param actual what happened instead
     */
    void reportViolation(String invariant, String actual) {
        if (violation != null) return;
        note("BROKEN");
        violation = invariant + ": " + actual;
    }

    boolean isIntact() {
        return violation == null;
    }

    /**
     * Checks for recorded violations.
     *
     * @throws InvariantViolationException if an invariant was violated
     */
    void check() {
        if (violation != null)
            throw new InvariantViolationException(violation + "\n  " + String.join("\n  ", tail), cause);
    }

    /** Returns a hash of all events, for comparing runs. */
    long fingerprint() {
        return fingerprint;
    }

    int issued() {
        return issued;
    }

    void elected(Machine master, long term) {
        note(master + " is elected for term " + term);
        Machine other = leaders.putIfAbsent(term, master);
        if (other != null && other != master)
            reportViolation("a term has one leader", "term " + term + " has " + other + " and " + master);
    }

    void leadershipChanged(Machine master, Leadership now) {
        note(master + " is " + now);
        cluster().leadershipChanged(master, now);
    }

    /** Called when a master has applied a log entry. */
    void applied(int index, Entry entry, ApplyResult applied) {
        if (index <= appliedEntries.size()) {
            if (appliedEntries.get(index - 1) != entry)
                reportViolation("all masters apply the same entries", "entry " + index + " differs: " + entry);
        } else if (index == appliedEntries.size() + 1) {
            appliedEntries.add(entry);
            if (applied instanceof ApplyResult.KeysReserved(long first, long count))
                reserved(entry.term(), first, count);
            MasterCommand command = entry.command();
            if (command != null) files().registered(command.getChangeRegistry());
        } else {
            reportViolation("entries are applied in order", "entry " + index + " after " + appliedEntries.size());
        }
    }

    private void reserved(long term, long first, long count) {
        reservedIn.put(first, term);
        files().reserved(first + count - 1);
    }

    /** Called when a process has sent a response. */
    void sent(Machine by, Object message) {
        if (!(message instanceof AssignResponse response) || response.getFid().isEmpty()) return;
        // Followers forward the leader's responses.
        if (forwarded.add(response)) issued(by, response);
    }

    private void issued(Machine by, AssignResponse response) {
        FileId id = FileId.parse(response.getFid());
        long first = id.key().bits();
        long last = first + response.getCount() - 1;
        issued++;
        note(by + " assigns " + response.getFid() + " and " + (response.getCount() - 1) + " more on "
                + cluster().names(response));
        Map.Entry<Long, Long> before = keys.floorEntry(last);
        if (before != null && before.getValue() >= first) {
            reportViolation(
                    "keys are allocated only once", by + " allocated " + first + " to " + last + " after " + before);
        }
        keys.put(first, last);
        int volume = id.volume().bits();
        cluster().holdersOf(volume).stream()
                .filter(server -> server.store.holdsAny(volume, first, last))
                .findAny()
                .ifPresent(server -> reportViolation(
                        "keys already in a volume are not allocated",
                        by + " allocated " + first + " in volume " + volume + " on " + server));
        MasterMachine master = cluster().master(by);
        if (!(master.log().leadership() instanceof Leadership.Leading(long term))) {
            reportViolation(
                    "only the leader allocates keys", by + " is " + master.log().leadership());
            return;
        }
        if (!master.log().holdsLease())
            reportViolation("keys are allocated only under the lease", by + " lost its lease for term " + term);
        Map.Entry<Long, Long> range = reservedIn.floorEntry(first);
        if (range == null || range.getValue() != term) {
            reportViolation(
                    "keys come from a range reserved in the current term",
                    by + " allocated " + first + " in term " + term + " from range " + range);
        }
        if (leaders.get(term) != by) reportViolation("only an elected master allocates keys", by + " in term " + term);
        if (term < issuedTerm)
            reportViolation(
                    "no master allocates keys after a later leader has done so",
                    by + " in term " + term + " after " + issuedTerm);
        issuedTerm = Math.max(issuedTerm, term);
        files().issued(by, volume, first);
        cluster().checkAssignment(master, term, volume, response);
    }
}
