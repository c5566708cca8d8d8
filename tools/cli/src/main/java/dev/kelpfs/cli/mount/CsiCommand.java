package dev.kelpfs.cli.mount;

import dev.kelpfs.admin.Admin;
import dev.kelpfs.cli.command.ClusterAccess;
import dev.kelpfs.cli.command.Command;
import dev.kelpfs.cli.command.InvalidArgumentsException;
import dev.kelpfs.cli.command.Invocation;
import dev.kelpfs.cli.command.ProcessContext;
import dev.kelpfs.cli.command.ToolRun;
import dev.kelpfs.core.ServerAddress;
import dev.kelpfs.core.config.LocalPath;
import dev.kelpfs.core.tls.ClientTls;
import dev.kelpfs.csi.CsiDriver;
import dev.kelpfs.filerclient.FilerClient;
import dev.kelpfs.filerclient.FilerClientOptions;
import dev.kelpfs.flags.Flag;
import dev.kelpfs.flags.FlagValues;
import dev.kelpfs.rpc.RpcChannels;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/** The {@code weed csi} command. Source: docs/csi.md, How it works. */
public final class CsiCommand {
    private static final Duration RETRY_TIMEOUT = Duration.ofSeconds(8);

    public static final Command COMMAND = Command.named("csi", "start the Kubernetes volume driver")
            .example("-filer=localhost:8888 -endpoint=/csi/csi.sock")
            .description("""
                    Serves the Container Storage Interface, which creates, expands and snapshots volumes. With -nodeid it
                    also mounts them, which requires root and weed mount.keeper -socket=DIRECTORY/keeper/keeper.sock,
                    where DIRECTORY is that of -endpoint. The Helm chart sets all this up; see docs/csi.md.""")
            .flags(
                    Flag.text("filer", "localhost:8888", "comma-separated addresses of filers that share a namespace"),
                    Flag.text(
                            "endpoint",
                            "",
                            "path of the Unix socket to create; a node keeps its state in the same directory"),
                    Flag.text("driverName", "csi.kelpfs.dev", "name that storage classes refer to"),
                    Flag.text("nodeid", "", "name of this node; empty disables mounting"),
                    Flag.text("registry", "", "kubelet's plugins_registry directory; empty skips the registration"),
                    Flag.text("launcher", "weed", "program that starts the mount processes"))
            .runs(ToolRun.of(CsiCommand::serve));

    private CsiCommand() {}

    private static boolean serve(Invocation invocation, ToolRun tool)
            throws IOException, InvalidArgumentsException, InterruptedException {
        ProcessContext context = invocation.context();
        CsiDriver.Options options = options(invocation.flags());
        ClientTls tls = tool.tls();
        List<ServerAddress> filers =
                invocation.flags().parse("filer", ServerAddress::parseList, InvalidArgumentsException::new);
        try (FilerClient filer = FilerClient.connect(FilerClientOptions.of(filers)
                        .withRetryTimeout(RETRY_TIMEOUT)
                        .withTls(tls));
                RpcChannels channels = ClusterAccess.channels(tls)) {
            CsiDriver.Administration cluster = () -> {
                var configuration = filer.configuration();
                List<ServerAddress> masters = configuration.getMastersList().stream()
                        .map(ServerAddress::parse)
                        .toList();
                return Admin.connect(
                        new Admin.Options(masters, Optional.empty(), configuration.getFilerGroup(), RETRY_TIMEOUT, tls),
                        "csi",
                        channels,
                        context.clock(),
                        context.ticker(),
                        context.random().get());
            };
            context.signals().install(() -> {});
            try (var _ = CsiDriver.start(options, filer, cluster, context.disk().get(), context.clock())) {
                tool.printMessage("listening on " + options.endpoint());
                context.signals().awaitStop();
                return true;
            }
        }
    }

    private static CsiDriver.Options options(FlagValues flags) throws InvalidArgumentsException {
        Path endpoint = LocalPath.of(flags.text("endpoint").replaceFirst("^unix://", ""));
        Path directory = endpoint.getParent();
        if (directory == null || !endpoint.isAbsolute())
            throw new InvalidArgumentsException(
                    "-endpoint must be the absolute path of a socket, got \"" + endpoint + "\"");
        Optional<CsiDriver.NodeOptions> node = Optional.of(flags.text("nodeid"))
                .filter(name -> !name.isEmpty())
                .map(name -> new CsiDriver.NodeOptions(
                        name,
                        directory,
                        Optional.of(flags.text("registry"))
                                .filter(path -> !path.isEmpty())
                                .map(LocalPath::of),
                        List.of(flags.text("launcher"), "mount", "-filer=" + flags.text("filer")),
                        FuseCommand::flag));
        return new CsiDriver.Options(flags.text("driverName"), endpoint, node);
    }
}
