package dev.kelpfs.console.cluster;

import dev.kelpfs.admin.Event;
import dev.kelpfs.admin.health.MasterReports.DownServer;
import dev.kelpfs.repair.cluster.StorageServer;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/** Derives events from two consecutive cluster snapshots. Has no side effects. */
public final class ClusterEvents {
    private ClusterEvents() {}

    /**
     * Returns the events that occurred between two snapshots.
     *
     * @param before the previous snapshot; empty for this console's first one
     */
    public static List<Event> between(Optional<ClusterStatus> before, ClusterStatus now) {
        List<Event> events = new ArrayList<>();
        if (now.failure().isPresent()) {
            if (before.filter(view -> view.failure().isEmpty()).isPresent())
                events.add(Event.of(now.time(), "the masters are unreachable"));
            return events;
        }
        if (before.filter(view -> !view.leader().isEmpty() && !view.leader().equals(now.leader()))
                .isPresent()) {
            events.add(Event.of(now.time(), "master " + now.leader() + " is now the leader"));
        }
        Set<String> downBefore = before.map(ClusterEvents::down).orElse(Set.of());
        for (DownServer server : now.masters().down()) {
            // Use the master's timestamp, so that every console, even after a restart, produces the same event.
            if (!downBefore.contains(server.server())) {
                events.add(Event.of(
                        Instant.parse(server.since()),
                        "volume server " + server.server() + " is down; it holds " + server.volumes()
                                + (server.volumes() == 1 ? " volume" : " volumes")));
            }
        }
        Set<String> connected =
                now.topology().servers().stream().map(StorageServer::id).collect(Collectors.toSet());
        downBefore.stream()
                .filter(connected::contains)
                .sorted()
                .forEach(server -> events.add(Event.of(now.time(), "volume server " + server + " is back online")));
        if (before.filter(ClusterStatus::isUnderReplicated).isPresent() && !now.isUnderReplicated())
            events.add(Event.of(now.time(), "all volumes are fully replicated again"));
        return events;
    }

    private static Set<String> down(ClusterStatus view) {
        return view.masters().down().stream().map(DownServer::server).collect(Collectors.toSet());
    }
}
