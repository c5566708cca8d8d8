package dev.kelpfs.cli.server;

import dev.kelpfs.flags.Flag;
import java.util.List;

/** Master flags. Source: docs/protocol/command-line.md, weed master. */
final class MasterFlags {
    /** Master flags that {@code weed server} also accepts, with the prefix {@code master.}. */
    static final List<Flag> SHARED = List.of(
            Flag.integer("port", 9333, "HTTP port"),
            Flag.integer("port.grpc", 0, "gRPC port; 0 uses the HTTP port plus 10000"),
            Flag.text("peers", "", "all master addresses, such as a:9333,b:9333,c:9333; none for a single master"),
            Flag.unsigned("volumeSizeLimitMB", 30720, "size at which a volume stops accepting new files"),
            Flag.toggle("volumePreallocate", false, "preallocate the full size limit on disk for each new volume"),
            Flag.integer("maxParallelVacuumPerServer", 1, "maximum number of concurrent vacuums per volume server"),
            Flag.text(
                    "defaultReplication", "", "default replication for requests that do not specify one, such as 001"),
            Flag.decimal("garbageThreshold", "0.3", "vacuum a volume once this fraction of its bytes is deleted"),
            Flag.duration(
                    "repairAfter",
                    "15m",
                    "how long a volume server can be down before the master re-replicates its volumes;"
                            + " 0 disables this"),
            Flag.integer("repairMBps", 0, "rate limit per repair copy in MiB/s; 0 uses the volume server's limit"),
            Flag.text(
                    "encodeCollections",
                    "",
                    "collections whose full volumes the master erasure-codes, such as pics,logs:6+3;"
                            + " * for all others; empty for none"),
            Flag.integer(
                    "encodeFullPercent",
                    95,
                    "erasure-code only volumes that have reached this percentage of the size limit"),
            Flag.duration(
                    "encodeQuietFor", "1h", "erasure-code only volumes that have not been modified for this long"),
            Flag.text("metrics.address", "", "host:port of a Prometheus Pushgateway for all servers")
                    .ignored("metrics push; scrape Kelp servers instead, see -metricsPort"),
            Flag.integer("metrics.intervalSeconds", 15, "interval between metrics pushes")
                    .ignored("metrics push; scrape Kelp servers instead, see -metricsPort"),
            Flag.toggle("resumeState", true, "resume from the existing state at startup")
                    .ignored("way to discard existing state; it is always used, so that ids are never reused"),
            Flag.toggle("raftHashicorp", false, "use SeaweedFS's alternative Raft library")
                    .ignored("alternative Raft library"),
            Flag.toggle(
                    "raftBootstrap",
                    false,
                    "bootstrap a new cluster with a majority of -peers;"
                            + " use only if the missing peers never belonged to a cluster. Ignored if state exists"),
            Flag.duration(
                    "heartbeatInterval",
                    "300ms",
                    "maximum interval between leader heartbeats; at most a third of the election timeout"),
            Flag.duration(
                    "electionTimeout",
                    "10s",
                    "time without a leader heartbeat before an election starts, randomized up to twice"
                            + " this value; default 300ms"),
            Flag.toggle("telemetry", true, "accepted for compatibility; Kelp never sends telemetry"),
            Flag.text("telemetry.url", "", "accepted for compatibility; Kelp never sends telemetry"));

    /** Flags specific to {@code weed master}, in addition to the common server flags. */
    static final List<Flag> STANDALONE = List.of(
            Flag.text("mdir", "", "directory for the master's state; defaults to the system's temporary directory"),
            Flag.toggle("disableHttp", false, "serve clients only over gRPC; status and health checks stay on HTTP"),
            Flag.integer("pulseSeconds", 5, "accepted for compatibility")
                    .ignored("configurable pulse interval; it is fixed at 5 seconds"));

    private MasterFlags() {}
}
