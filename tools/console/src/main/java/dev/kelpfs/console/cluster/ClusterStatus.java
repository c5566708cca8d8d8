package dev.kelpfs.console.cluster;

import dev.kelpfs.console.html.Amounts;
import dev.kelpfs.console.html.Html;
import dev.kelpfs.shell.cluster.Health;
import dev.kelpfs.shell.cluster.Health.DownServer;
import dev.kelpfs.shell.topology.ClusterTopology;
import dev.kelpfs.shell.topology.VolumeRow;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;

/**
 * A snapshot of the cluster state as reported by the masters.
 *
 * @param topology connected servers and their volumes
 * @param health problems known to the masters
 * @param leader address of the leader master
 * @param failure why the snapshot could not be refreshed; empty if it is current
 */
public record ClusterStatus(
        ClusterTopology topology, Health health, String leader, Instant time, Optional<String> failure) {
    /**
     * A health issue.
     *
     * @param isSevere whether data is unreadable or at risk of being lost
     */
    public record Problem(Html text, boolean isSevere) {}

    ClusterStatus failing(String reason) {
        return new ClusterStatus(topology, health, leader, time, Optional.of(reason));
    }

    /** Returns the available but under-replicated volumes, grouped by the number of missing replicas. */
    public Map<Integer, List<Long>> underReplicated() {
        Map<Long, List<VolumeRow>> replicas = topology.volumes().collect(Collectors.groupingBy(VolumeRow::id));
        Map<Integer, List<Long>> byMissingCount = new TreeMap<>();
        replicas.forEach((id, rows) -> {
            int missing = rows.getFirst().requiredReplicas() - rows.size();
            if (missing > 0)
                byMissingCount.computeIfAbsent(missing, _ -> new ArrayList<>()).add(id);
        });
        return byMissingCount;
    }

    /** Returns the health issues, most severe first. */
    public List<Problem> problems() {
        Map<String, Problem> found = new LinkedHashMap<>();
        Set<String> shown = new HashSet<>();
        failure.ifPresent(reason -> add(found, "The masters are unreachable: " + reason, true));
        long single = topology.volumes().collect(Collectors.groupingBy(VolumeRow::id)).values().stream()
                .filter(rows -> rows.size() == 1 && rows.getFirst().requiredReplicas() > 1)
                .count();
        boolean isPaused = health.instructions().getPausedEpochSeconds() != 0;
        if (single > 0) {
            add(
                    found,
                    single + (single == 1 ? " volume has only one replica left" : " volumes have only one replica left")
                            + "; a disk failure would cause data loss"
                            + (isPaused
                                    ? ""
                                    : ". Missing replicas are recreated automatically as soon as there is free capacity"),
                    true);
        }
        if (isPaused) {
            shown.add("repairs have been paused since");
            found.put(
                    "paused",
                    new Problem(
                            Html.of(
                                    "Repairs were paused at {} by {}, so missing replicas are not being recreated. Resume them on"
                                            + " the Repairs page",
                                    Amounts.time(Instant.ofEpochSecond(
                                            health.instructions().getPausedEpochSeconds())),
                                    health.instructions().getPausedBy()),
                            !underReplicated().isEmpty()));
        }
        for (DownServer server : health.down()) {
            shown.add(server.toString());
            String volumes = Amounts.count(server.volumes(), "volume");
            found.put(
                    server.server(),
                    new Problem(
                            Html.of(
                                    "Volume server {} has been down since {} and holds {}. Restart it, or check its host"
                                            + " and network",
                                    server.server(),
                                    Amounts.time(Instant.parse(server.since())),
                                    volumes),
                            true));
        }
        for (String problem : health.problems()) {
            if (shown.stream().noneMatch(problem::contains)) add(found, capitalize(problem), false);
        }
        long degraded =
                underReplicated().values().stream().mapToLong(List::size).sum() - single;
        if (degraded > 0)
            add(
                    found,
                    degraded
                            + (degraded == 1 ? " volume is under-replicated" : " volumes are under-replicated")
                            + (isPaused ? "" : "; automatic repair will start shortly"),
                    false);
        if (topology.usage().isEmpty())
            add(found, "No volume servers are connected; reads and writes are unavailable", true);
        return found.values().stream()
                .sorted((one, other) -> Boolean.compare(other.isSevere, one.isSevere))
                .toList();
    }

    private static void add(Map<String, Problem> problems, String text, boolean isSevere) {
        problems.put(text, new Problem(Html.of("{}", text), isSevere));
    }

    private static String capitalize(String text) {
        return text.isEmpty() ? text : Character.toUpperCase(text.charAt(0)) + text.substring(1);
    }
}
