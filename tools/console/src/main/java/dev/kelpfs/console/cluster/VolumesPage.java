package dev.kelpfs.console.cluster;

import dev.kelpfs.console.html.Amounts;
import dev.kelpfs.console.html.Html;
import dev.kelpfs.console.html.Table;
import dev.kelpfs.console.jobs.JobPages;
import dev.kelpfs.console.login.LoginSession.Permission;
import dev.kelpfs.console.page.Page;
import dev.kelpfs.console.page.PageContext;
import dev.kelpfs.console.page.PageLinks;
import dev.kelpfs.http.Response;
import dev.kelpfs.shell.topology.EcRow;
import dev.kelpfs.shell.topology.NodeView;
import dev.kelpfs.shell.topology.VolumeRow;
import java.util.ArrayList;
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

    /** One replica of a volume. */
    private record Replica(String server, VolumeRow row) {}

    /** The shards of an erasure-coded volume on one server. */
    private record Shards(String server, EcRow row) {}

    /** A volume filter. */
    private enum State {
        ALL("All", replicas -> true),
        UNDER_REPLICATED(
                "Under-replicated",
                replicas -> replicas.size() < replicas.getFirst().row.requiredReplicas()),
        READ_ONLY("Read-only", replicas -> replicas.stream().anyMatch(replica -> replica.row.readOnly())),
        GARBAGE("High garbage ratio", replicas -> garbage(replicas) > HIGH_GARBAGE_RATIO),
        ERASURE_CODED("Erasure-coded", replicas -> false);

        private final String text;

        @SuppressWarnings("ImmutableEnumChecker") // The predicates are stateless lambdas.
        private final Predicate<List<Replica>> test;

        State(String text, Predicate<List<Replica>> test) {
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

    private static double garbage(List<Replica> replicas) {
        return replicas.stream()
                .mapToDouble(replica ->
                        replica.row.size() == 0 ? 0 : (double) replica.row.deletedByteCount() / replica.row.size())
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
        Map<Long, List<Replica>> volumes = new TreeMap<>();
        for (NodeView node : cluster.view().topology().nodes().toList()) {
            node.disks()
                    .forEach(disk -> disk.volumes()
                            .forEach(row -> volumes.computeIfAbsent(row.id(), _ -> new ArrayList<>())
                                    .add(new Replica(node.id(), row))));
        }
        List<Map.Entry<Long, List<Replica>>> found = volumes.entrySet().stream()
                .filter(volume -> state.test.test(volume.getValue())
                        && volume.getValue().getFirst().row.collection().contains(bucket)
                        && volume.getValue().stream().anyMatch(replica -> replica.server.contains(server)))
                .toList();
        List<Map.Entry<Long, List<Replica>>> shown = found.stream()
                .filter(volume -> volume.getKey() > after)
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
                                        .map(volume -> row(volume.getKey(), volume.getValue(), mayRepair))
                                        .toList(),
                                "No matching volumes."),
                        shown.size() < ROWS
                                ? Html.NONE
                                : more(state, bucket, server, shown.getLast().getKey())));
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
                Html.join(cluster.view().topology().nodes().map(node -> Html.of("<option value=\"{}\">", node.id()))));
    }

    private Response showErasureCoded(PageContext context, String bucket, String server, long after) {
        Map<Long, List<Shards>> volumes = new TreeMap<>();
        for (NodeView node : cluster.view().topology().nodes().toList()) {
            node.disks()
                    .forEach(disk -> disk.ecVolumes()
                            .forEach(row -> volumes.computeIfAbsent(row.id(), _ -> new ArrayList<>())
                                    .add(new Shards(node.id(), row))));
        }
        List<List<Shards>> found = volumes.values().stream()
                .filter(all -> all.getFirst().row.collection().contains(bucket)
                        && all.stream().anyMatch(each -> each.server.contains(server)))
                .toList();
        List<List<Shards>> shown = found.stream()
                .filter(all -> all.getFirst().row.id() > after)
                .limit(ROWS)
                .toList();
        List<Html> rows = shown.stream()
                .map(all -> Html.of(
                        """
                <tr><th scope="row">{}<td>{}<td class="number">{}<td class="number">{}<td>{}""",
                        all.getFirst().row.id(),
                        all.getFirst().row.collection().isEmpty()
                                ? "–"
                                : all.getFirst().row.collection(),
                        Amounts.size(all.stream()
                                .mapToLong(each -> each.row.totalSize())
                                .sum()),
                        all.stream()
                                .flatMap(each -> each.row.shards().stream())
                                .distinct()
                                .count(),
                        Html.join(all.stream()
                                .map(each -> Html.of(
                                        "<span class=\"replica\">{} <span class=\"muted\">{}</span></span>",
                                        each.server,
                                        each.row.shards().stream()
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
                                        shown.getLast().getFirst().row.id())));
    }

    private static Html row(long id, List<Replica> replicas, boolean mayRepair) {
        VolumeRow first = replicas.getFirst().row;
        int missing = first.requiredReplicas() - replicas.size();
        Html locations = Html.join(replicas.stream()
                .map(replica -> Html.of(
                        "<span class=\"replica\">{}{}</span>",
                        replica.server,
                        replica.row.readOnly() ? Html.of(" {}", Table.state("warning", "Read-only")) : Html.NONE)));
        return Html.of(
                """
                <tr><th scope="row">{}<td>{}<td class="number">{}<td class="number">{}%<td>{}{}<td>{}
                """,
                id,
                first.collection().isEmpty() ? "–" : first.collection(),
                Amounts.size(first.size()),
                Math.round(100 * garbage(replicas)),
                locations,
                missing > 0 ? Html.of(" {}", Table.state("bad", missing + " missing")) : Html.NONE,
                Html.of(
                                "<details class=\"menu\"><summary>Actions</summary>{}{}{}{}{}</details>",
                                JobPages.button("vacuum", "Vacuum", "volume", id + ""),
                                JobPages.button("scrub", "Scrub", "volume", id + ""),
                                JobPages.button(
                                        "readonly",
                                        "Mark read-only",
                                        "volume",
                                        id + "",
                                        "server",
                                        replicas.getFirst().server),
                                JobPages.button(
                                        "writable",
                                        "Mark writable",
                                        "volume",
                                        id + "",
                                        "server",
                                        replicas.getFirst().server),
                                Html.of("""
                                <form method="post" action="run" class="line tight"><input type="hidden" name="volume" value="{}">
                                <input type="hidden" name="server" value="{}"><input name="target" list="servers" required
                                placeholder="Target server" aria-label="Move volume {} from {} to" spellcheck="false">
                                <button name="action" value="move">Move</button></form>""", id, replicas.getFirst().server, id, replicas.getFirst().server))
                        .when(mayRepair));
    }
}
