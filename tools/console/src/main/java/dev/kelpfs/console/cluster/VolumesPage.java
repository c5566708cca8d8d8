package dev.kelpfs.console.cluster;

import static dev.kelpfs.console.page.PageLayout.TEMPLATES;

import dev.kelpfs.console.login.LoginSession.Permission;
import dev.kelpfs.console.page.Amounts;
import dev.kelpfs.console.page.Page;
import dev.kelpfs.console.page.PageContext;
import dev.kelpfs.console.page.PageLinks;
import dev.kelpfs.http.Response;
import dev.kelpfs.repair.cluster.ClusterView;
import dev.kelpfs.repair.cluster.DiskShards;
import dev.kelpfs.repair.cluster.ReplicatedVolume;
import dev.kelpfs.repair.cluster.StorageServer;
import dev.kelpfs.repair.cluster.VolumeReplica;
import gg.jte.Content;
import java.util.List;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Lists volumes and their locations, with filtering and pagination. */
public final class VolumesPage {
    private static final int ROWS = 200;
    private static final double HIGH_GARBAGE_RATIO = 0.3;

    private final ClusterWatch cluster;

    /** A volume filter. */
    public enum State {
        ALL("All", _ -> true),
        UNDER_REPLICATED("Under-replicated", volume -> volume.missingReplicas() > 0),
        READ_ONLY("Read-only", volume -> volume.replicas().stream().anyMatch(VolumeReplica::readOnly)),
        GARBAGE("High garbage ratio", volume -> garbage(volume.replicas()) > HIGH_GARBAGE_RATIO),
        ERASURE_CODED("Erasure-coded", _ -> false);

        private final String text;

        @SuppressWarnings("ImmutableEnumChecker") // The predicates are stateless lambdas.
        private final Predicate<ReplicatedVolume> test;

        State(String text, Predicate<ReplicatedVolume> test) {
            this.text = text;
            this.test = test;
        }

        public String text() {
            return text;
        }

        private static State of(String name) {
            for (State state : values()) if (state.name().equals(name)) return state;
            return ALL;
        }
    }

    /** Selects volumes by state, and by parts of the bucket's and a server's name. */
    public record Filter(State state, String bucket, String server) {
        private boolean matches(String collection, Stream<StorageServer> servers) {
            return collection.contains(bucket)
                    && servers.anyMatch(each -> each.id().contains(server));
        }

        private String linkAfter(long volume) {
            return PageLinks.to(
                    "volumes", "bucket", bucket, "server", server, "state", state.name(), "after", volume + "");
        }
    }

    /** The shards of one erasure-coded volume. */
    public record Shards(List<DiskShards> disks) {
        public long id() {
            return disks.getFirst().volume().value();
        }

        public String bucket() {
            return disks.getFirst().info().getCollection();
        }

        public long bytes() {
            return disks.stream().mapToLong(DiskShards::bytes).sum();
        }

        public long distinctShards() {
            return disks.stream()
                    .flatMap(disk -> disk.numbers().stream())
                    .distinct()
                    .count();
        }
    }

    public VolumesPage(ClusterWatch cluster) {
        this.cluster = cluster;
    }

    public Page page() {
        return Page.of("volumes", Permission.READ, this::show);
    }

    /** Returns the largest fraction of a replica that holds deleted files. */
    public static double garbage(List<VolumeReplica> replicas) {
        return replicas.stream()
                .mapToDouble(replica ->
                        replica.bytes() == 0 ? 0 : (double) replica.info().getDeletedByteCount() / replica.bytes())
                .max()
                .orElse(0);
    }

    private Response show(PageContext context) {
        Filter filter = new Filter(
                State.of(context.parameter("state")), context.parameter("bucket"), context.parameter("server"));
        long after =
                context.parameter("after").matches("[0-9]{1,10}") ? Long.parseLong(context.parameter("after")) : -1;
        ClusterView topology = cluster.view().requireTopology().topology();
        return context.show(
                "Volumes",
                "volume.list",
                filter.state == State.ERASURE_CODED
                        ? erasureCoded(topology, filter, after)
                        : replicated(topology, filter, after, context.session().may(Permission.REPAIR)));
    }

    private static Content replicated(ClusterView topology, Filter filter, long after, boolean mayRepair) {
        List<ReplicatedVolume> found = topology.plain().values().stream()
                .filter(volume -> filter.state.test.test(volume)
                        && filter.matches(volume.collection().text(), volume.servers().stream()))
                .toList();
        List<ReplicatedVolume> shown = found.stream()
                .filter(volume -> volume.id().value() > after)
                .limit(ROWS)
                .toList();
        return TEMPLATES.clusterVolumes(
                filter,
                Amounts.count(found.size(), "volume"),
                TEMPLATES.clusterReplicatedVolumes(shown, List.copyOf(topology.servers()), mayRepair),
                shown.size() < ROWS ? "" : filter.linkAfter(shown.getLast().id().value()));
    }

    private static Content erasureCoded(ClusterView topology, Filter filter, long after) {
        List<Shards> found = topology.diskShards().stream()
                .collect(Collectors.groupingBy(DiskShards::volume, TreeMap::new, Collectors.toList()))
                .values()
                .stream()
                .map(Shards::new)
                .filter(volume ->
                        filter.matches(volume.bucket(), volume.disks.stream().map(DiskShards::server)))
                .toList();
        List<Shards> shown =
                found.stream().filter(volume -> volume.id() > after).limit(ROWS).toList();
        return TEMPLATES.clusterVolumes(
                filter,
                Amounts.count(found.size(), "erasure-coded volume"),
                TEMPLATES.clusterErasureCodedVolumes(shown),
                shown.size() < ROWS ? "" : filter.linkAfter(shown.getLast().id()));
    }
}
