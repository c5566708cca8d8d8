package dev.kelpfs.cli.server;

import dev.kelpfs.cli.command.Invocation;
import dev.kelpfs.cli.command.StartException;
import dev.kelpfs.core.config.Configuration;
import dev.kelpfs.flags.Flag;
import dev.kelpfs.flags.FlagTable;
import dev.kelpfs.flags.FlagValues;
import dev.kelpfs.identity.Identities;
import dev.kelpfs.serving.SecuritySettings;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

/** The {@code weed webdav} command. Source: docs/protocol/command-line.md, weed webdav. */
public final class WebDavCommand implements ServingCommand {
    private static final FlagTable FLAGS =
            FlagTable.of(Stream.of(WebDavFlags.SHARED, WebDavFlags.STANDALONE, ProcessFlags.ALL)
                    .flatMap(List<Flag>::stream)
                    .toList());

    @Override
    public String name() {
        return "webdav";
    }

    @Override
    public String example() {
        return "-port=7333 -filer=localhost:8888";
    }

    @Override
    public String summary() {
        return "start a WebDAV server for a running filer";
    }

    @Override
    public String description() {
        return """
                Mount http://localhost:7333/ as a network folder, or use a client such as rclone or curl. Local clients
                need no login until identities are configured; remote clients use an S3 access key and secret key as the
                username and password, over TLS. weed server -webdav runs the filer in the same process, which is faster.""";
    }

    @Override
    public FlagTable flags() {
        return FLAGS;
    }

    @Override
    public List<String> files() {
        return List.of();
    }

    @Override
    public Set<String> roles(FlagValues flags) {
        return Set.of(WebDavSettings.ROLE);
    }

    @Override
    public List<Component> components(Invocation invocation, Configuration configuration) throws StartException {
        ScopedFlags flags = new ScopedFlags(invocation.flags(), "");
        SecuritySettings security = ServerConfiguration.security(configuration, flags.text("whiteList"));
        HostAddresses hosts =
                HostAddresses.of(invocation.flags(), invocation.context().detectedHost());
        return List.of(WebDavSettings.component(
                WebDavSettings.config(
                        flags,
                        invocation.context(),
                        hosts.withoutGrpc(flags, flags.optionalPort("metricsPort"), security),
                        S3Settings.withEnvironment(Identities.NONE, invocation.context())),
                GatewayFilers.of(flags)));
    }
}
