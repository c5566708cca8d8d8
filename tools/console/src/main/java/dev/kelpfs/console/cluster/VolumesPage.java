package dev.kelpfs.console.cluster;

import dev.kelpfs.console.jobs.JobPages;
import dev.kelpfs.console.login.LoginSession.Permission;
import dev.kelpfs.console.page.Amounts;
import dev.kelpfs.console.page.Html;
import dev.kelpfs.console.page.Page;
import dev.kelpfs.console.page.PageContext;
import dev.kelpfs.console.page.PageLinks;
import dev.kelpfs.console.page.Table;
import dev.kelpfs.core.VolumeId;
import dev.kelpfs.http.Response;
import dev.kelpfs.repair.cluster.DiskShards;
import dev.kelpfs.repair.cluster.ReplicatedVolume;
import dev.kelpfs.repair.cluster.VolumeReplica;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/** Lists volumes and their locations, with filtering and pagination. */
public final class VolumesPage {
    private static final int ROWS = 200;
    private static final double HIGH_GARBAGE_RATIO = 0.3;

    private final ClusterWatch cluster;

    /** A volume filter. */
    private enum State {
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

        private static State of(String name) {
            for (State state : values()) if (state.name().equals(name)) return state;
            return ALL;
        }
    }

    public VolumesPage(ClusterWatch cluster) {
        this.cluster = cluster;
    }

    public Page page() {
        return Page.of("volumes", "Volumes", Permission.READ, this::show);
    }

    private static double garbage(List<VolumeReplica> replicas) {
        return replicas.stream()
                .mapToDouble(replica ->
                        replica.bytes() == 0 ? 0 : (double) replica.info().getDeletedByteCount() / replica.bytes())
                .max()
                .orElse(0);
    }

    private Response show(PageContext context) {
        State state = State.of(context.parameter("state"));
        String bucket = context.parameter("bucket");
        String server = context.parameter("server");
        long after =
                context.parameter("after").matches("[0-9]{1,10}") ? Long.parseLong(context.parameter("after")) : -1;
        if (state == State.ERASURE_CODED) return showErasureCoded(context, bucket, server, after);
        List<ReplicatedVolume> found = cluster.view().requireTopology().topology().plain().values().stream()
                .filter(volume -> state.test.test(volume)
                        && volume.collection().text().contains(bucket)
                        && volume.servers().stream().anyMatch(each -> each.id().contains(server)))
                .toList();
        List<ReplicatedVolume> shown = found.stream()
                .filter(volume -> volume.id().value() > after)
                .limit(ROWS)
                .toList();
        boolean mayRepair = context.session().may(Permission.REPAIR);
        return context.show(
                "Volumes",
                "volume.list",
                Html.of(
                        """
                {}
                <p class="muted">{}</p>
                {}{}{}
                """,
                        filter(state, bucket, server),
                        Amounts.count(found.size(), "volume"),
                        servers().when(mayRepair),
                        Table.of(
                                "Volumes",
                                List.of("Volume", "Bucket", "#Size", "#Garbage", "Replicas", "-Actions"),
                                shown.stream()
                                        .map(volume -> row(volume, mayRepair))
                                        .toList(),
                                "No matching volumes."),
                        shown.size() < ROWS
                                ? Html.NONE
                                : more(
                                        state,
                                        bucket,
                                        server,
                                        shown.getLast().id().value())));
    }

    private static Html filter(State state, String bucket, String server) {
        return Html.of(
                """
                <form method="get" action="volumes" class="line">
                <input type="search" name="bucket" value="{}" placeholder="Bucket" aria-label="Filter by bucket">
                <input name="server" value="{}" placeholder="Server" aria-label="Filter by server">
                <select name="state" aria-label="Filter by status">{}</select><button>Filter</button></form>
                """,
                bucket,
                server,
                Html.join(List.of(State.values()).stream()
                        .map(each -> Html.of(
                                "<option value=\"{}\"{}>{}",
                                each.name(),
                                each == state ? new Html(" selected") : Html.NONE,
                                each.text))));
    }

    private static Html more(State state, String bucket, String server, long after) {
        return Table.more(
                PageLinks.to("volumes", "bucket", bucket, "server", server, "state", state.name(), "after", after + ""),
                "Next page");
    }

    /** Renders the list of move targets, which browsers suggest in each row. */
    private Html servers() {
        return Html.of(
                "<datalist id=\"servers\">{}</datalist>",
                Html.join(cluster.view().requireTopology().topology().servers().stream()
                        .map(node -> Html.of("<option value=\"{}\">", node.id()))));
    }

    private Response showErasureCoded(PageContext context, String bucket, String server, long after) {
        Map<VolumeId, List<DiskShards>> volumes = cluster.view().requireTopology().topology().diskShards().stream()
                .collect(Collectors.groupingBy(DiskShards::volume, TreeMap::new, Collectors.toList()));
        List<List<DiskShards>> found = volumes.values().stream()
                .filter(all -> all.getFirst().info().getCollection().contains(bucket)
                        && all.stream().anyMatch(each -> each.server().id().contains(server)))
                .toList();
        List<List<DiskShards>> shown = found.stream()
                .filter(all -> all.getFirst().volume().value() > after)
                .limit(ROWS)
                .toList();
        List<Html> rows = shown.stream()
                .map(all -> Html.of(
                        """
                <tr><th scope="row">{}<td>{}<td class="number">{}<td class="number">{}<td>{}""",
                        all.getFirst().volume().value(),
                        bucket(all.getFirst().info().getCollection()),
                        Amounts.size(all.stream().mapToLong(DiskShards::bytes).sum()),
                        all.stream()
                                .flatMap(each -> each.numbers().stream())
                                .distinct()
                                .count(),
                        Html.join(all.stream()
                                .map(each -> Html.of(
                                        "<span class=\"replica\">{} <span class=\"muted\">{}</span></span>",
                                        each.server().id(),
                                        each.numbers().stream()
                                                .map(String::valueOf)
                                                .collect(Collectors.joining(" ")))))))
                .toList();
        return context.show(
                "Volumes",
                "volume.list",
                Html.of(
                        """
                {}
                <p class="muted">{}</p>
                {}{}
                """,
                        filter(State.ERASURE_CODED, bucket, server),
                        Amounts.count(found.size(), "erasure-coded volume"),
                        Table.of(
                                "Volumes",
                                List.of("Volume", "Bucket", "#Size", "#Shards", "Shards by server"),
                                rows,
                                "No matching volumes."),
                        shown.size() < ROWS
                                ? Html.NONE
                                : more(
                                        State.ERASURE_CODED,
                                        bucket,
                                        server,
                                        shown.getLast().getFirst().volume().value())));
    }

    private static Html row(ReplicatedVolume volume, boolean mayRepair) {
        long id = volume.id().value();
        List<VolumeReplica> replicas = volume.replicas();
        String first = replicas.getFirst().server().id();
        int missing = volume.missingReplicas();
        Html locations = Html.join(replicas.stream()
                .map(replica -> Html.of(
                        "<span class=\"replica\">{}{}</span>",
                        replica.server().id(),
                        replica.readOnly() ? Html.of(" {}", Table.state("warning", "Read-only")) : Html.NONE)));
        return Html.of(
                """
                <tr><th scope="row">{}<td>{}<td class="number">{}<td class="number">{}%<td>{}{}<td>{}
                """,
                id,
                bucket(volume.collection().text()),
                Amounts.size(replicas.getFirst().bytes()),
                Math.round(100 * garbage(replicas)),
                locations,
                missing > 0 ? Html.of(" {}", Table.state("bad", missing + " missing")) : Html.NONE,
                Html.of(
                                "<details class=\"menu\"><summary>Actions</summary>{}{}{}{}{}</details>",
                                JobPages.button("vacuum", "Vacuum", "volume", id + ""),
                                JobPages.button("scrub", "Scrub", "volume", id + ""),
                                JobPages.button("readonly", "Mark read-only", "volume", id + "", "server", first),
                                JobPages.button("writable", "Mark writable", "volume", id + "", "server", first),
                                Html.of("""
                                <form method="post" action="run" class="line tight"><input type="hidden" name="volume" value="{}">
                                <input type="hidden" name="server" value="{}"><input name="target" list="servers" required
                                placeholder="Target server" aria-label="Move volume {} from {} to" spellcheck="false">
                                <button name="action" value="move">Move</button></form>""", id, first, id, first))
                        .when(mayRepair));
    }

    private static String bucket(String collection) {
        return collection.isEmpty() ? "–" : collection;
    }
}
