package dev.kelpfs.console.cluster;

import dev.kelpfs.admin.MasterRpc;
import dev.kelpfs.admin.Members;
import dev.kelpfs.admin.ServerCallException;
import dev.kelpfs.admin.ServerFlags;
import dev.kelpfs.console.login.LoginSession.Permission;
import dev.kelpfs.console.page.Html;
import dev.kelpfs.console.page.Page;
import dev.kelpfs.console.page.PageContext;
import dev.kelpfs.console.page.PageLinks;
import dev.kelpfs.console.page.Table;
import dev.kelpfs.core.ServerAddress;
import dev.kelpfs.http.HttpException;
import dev.kelpfs.http.Response;
import dev.kelpfs.rpc.ProcessFlags;
import dev.kelpfs.rpc.RpcChannels;
import java.util.List;

/** Shows the flags that a server was started with and the source of each value. */
public final class FlagsPage {
    private static final String PATH = "flags";

    private final ClusterWatch cluster;
    private final MasterRpc masters;
    private final RpcChannels channels;

    public FlagsPage(ClusterWatch cluster, MasterRpc masters, RpcChannels channels) {
        this.cluster = cluster;
        this.masters = masters;
        this.channels = channels;
    }

    public Page page() {
        return Page.of(PATH, "", Permission.READ, this::show);
    }

    /** Returns a link to a server's flags page. */
    static Html link(String server) {
        return Html.of(
                "<a href=\"{}\" title=\"Version and flags\">{}</a>", PageLinks.to(PATH, "server", server), server);
    }

    private Response show(PageContext context) {
        String name = context.requiredParameter("server");
        ServerFlags server = ServerFlags.fetch(channels, resolveMember(name));
        String title = "Configuration for " + name;
        if (!server.error().isEmpty()) {
            return context.show(
                    title,
                    "cluster.ps -flags",
                    Html.of("<p class=\"empty\">Flags are unavailable: {}.</p>", server.error()));
        }
        List<Html> changed = server.flags().stream()
                .filter(ProcessFlags.Value::isChanged)
                .map(FlagsPage::row)
                .toList();
        List<Html> others = server.flags().stream()
                .filter(flag -> !flag.isChanged())
                .map(FlagsPage::row)
                .toList();
        return context.show(
                title,
                "cluster.ps -flags",
                Html.of(
                        """
                <p>{}</p>
                {}
                <details><summary>{}</summary>{}</details>
                """,
                        server.command().isEmpty()
                                ? Html.of("Embedded in another application.")
                                : Html.of(
                                        "Started with <code>weed {}</code>, version {}.",
                                        server.command(),
                                        server.version()),
                        Table.of(
                                "Non-default flags",
                                List.of("Flag", "Value", "Source", "Default"),
                                changed,
                                "All flags are at their default values."),
                        "Flags at default values (" + others.size() + ")",
                        Table.of(
                                "Flags at default values",
                                List.of("Flag", "Value", "Source", "Default"),
                                others,
                                "None.")));
    }

    /**
     * Resolves a name to a cluster member, so that a crafted link cannot make the console contact an arbitrary address.
     */
    private ServerAddress resolveMember(String name) {
        try {
            return Members.allServers(masters, cluster.view().topology(), "").stream()
                    .filter(server -> server.http().equals(name))
                    .findFirst()
                    .orElseThrow(() -> new HttpException(404, "server " + name + " is not connected"));
        } catch (ServerCallException e) {
            throw new HttpException(503, String.valueOf(e.getMessage()));
        }
    }

    private static Html row(ProcessFlags.Value flag) {
        return Html.of(
                "<tr><th scope=\"row\"><code>-{}</code><td>{}<td>{}<td>{}",
                flag.name(),
                flag.value(),
                flag.origin(),
                flag.usual());
    }
}
