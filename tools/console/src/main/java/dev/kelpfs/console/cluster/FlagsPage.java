package dev.kelpfs.console.cluster;

import static dev.kelpfs.console.page.PageLayout.TEMPLATES;

import dev.kelpfs.admin.MasterRpc;
import dev.kelpfs.admin.Members;
import dev.kelpfs.admin.ServerCallException;
import dev.kelpfs.admin.ServerFlags;
import dev.kelpfs.console.login.LoginSession.Permission;
import dev.kelpfs.console.page.Page;
import dev.kelpfs.console.page.PageContext;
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
        return Page.of(PATH, Permission.READ, this::show);
    }

    private Response show(PageContext context) {
        String name = context.requiredParameter("server");
        ServerFlags server = ServerFlags.fetch(channels, resolveMember(name));
        List<ProcessFlags.Value> flags = server.flags();
        return context.show(
                "Configuration for " + name,
                "cluster.ps -flags",
                TEMPLATES.clusterFlags(
                        server,
                        flags.stream().filter(ProcessFlags.Value::isChanged).toList(),
                        flags.stream().filter(flag -> !flag.isChanged()).toList()));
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
}
