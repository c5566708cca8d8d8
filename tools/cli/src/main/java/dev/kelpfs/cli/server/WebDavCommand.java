package dev.kelpfs.cli.server;

import dev.kelpfs.cli.command.Command;
import dev.kelpfs.cli.command.StartException;
import dev.kelpfs.flags.Flag;
import dev.kelpfs.flags.SettingSource;
import dev.kelpfs.identity.Identities;
import dev.kelpfs.serving.ServerSettings;
import dev.kelpfs.webdav.WebDavConfig;
import dev.kelpfs.webdav.WebDavServer;
import java.util.List;
import java.util.Set;

/** The {@code weed webdav} command. Source: docs/protocol/command-line.md, weed webdav. */
public final class WebDavCommand {
    static final String ROLE = "webdav";
    static final String PREFIX = "webdav.";

    public static final Command COMMAND = Command.named("webdav", "start a WebDAV server for a running filer")
            .example("-port=7333 -filer=localhost:8888")
            .description("""
                Mount http://localhost:7333/ as a network folder, or use a client such as rclone or curl. Local clients
                need no login until identities are configured; remote clients use an S3 access key and secret key as the
                username and password, over TLS. weed server -webdav runs the filer in the same process, which is faster.""")
            .flags(WebDavCommand::sharedFlags)
            .flags(Gateway.FILER)
            .flags(ProcessFlags.ALL)
            .runs(new Servers(List.of(), _ -> Set.of(ROLE), WebDavCommand::components));

    private WebDavCommand() {}

    /** Returns the flags that {@code weed server} and {@code weed filer} also accept, with a prefix. */
    static List<Flag> sharedFlags() {
        return ServerSetup.concat(
                WebDavConfig.flags(),
                Flag.integer("port", 7333, "WebDAV server port"),
                Flag.text("cacheDir", "", "cache directory").ignored("disk cache for WebDAV"),
                Flag.integer("cacheCapacityMB", 0, "cache size").ignored("disk cache for WebDAV"));
    }

    private static List<Component> components(ServerSetup setup) throws StartException {
        SettingSource flags = setup.flags();
        ServerSettings server = setup.hosts().withoutGrpc(flags, setup.metricsPort(), setup.security());
        return gateway(flags, server, S3Command.withEnvironment(Identities.NONE, flags))
                .standalone(setup);
    }

    static Gateway gateway(SettingSource flags, ServerSettings server, Identities identities) throws StartException {
        WebDavConfig config = ServerSetup.read(new WebDavConfig(server, identities), flags);
        return new Gateway(ROLE, WebDavServer.of(config));
    }
}
