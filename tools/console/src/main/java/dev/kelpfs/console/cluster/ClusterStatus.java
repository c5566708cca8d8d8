package dev.kelpfs.console.cluster;

import dev.kelpfs.admin.health.Health;
import dev.kelpfs.admin.health.MasterReports;
import dev.kelpfs.admin.health.Problem;
import dev.kelpfs.http.HttpException;
import dev.kelpfs.repair.cluster.ClusterView;
import java.time.Instant;
import java.util.Optional;

/**
 * A snapshot of the cluster. If the leader cannot be queried, only {@code health} is current.
 *
 * @param topology connected servers and their volumes
 * @param masters the masters' reports
 * @param leader address of the leader master; empty if none has ever responded
 */
public record ClusterStatus(ClusterView topology, MasterReports masters, String leader, Instant time, Health health) {
    /** Returns why the leader could not be queried; empty if the whole snapshot is current. */
    Optional<String> failure() {
        return health.failure();
    }

    /** Throws a 503 if no leader has ever responded, so that an empty topology is not shown as an empty cluster. */
    ClusterStatus requireTopology() {
        if (leader.isEmpty()) throw new HttpException(503, failure().orElseThrow());
        return this;
    }

    public boolean isUnderReplicated() {
        return health.problems().stream().anyMatch(problem -> problem.check() == Problem.Check.REPLICATION);
    }
}
