package dev.kelpfs.cli;

import dev.kelpfs.admin.Admin;
import dev.kelpfs.cli.command.ClusterAccess;
import dev.kelpfs.cli.command.Command;
import dev.kelpfs.cli.command.ConfigurationFiles;
import dev.kelpfs.cli.command.ExitCode;
import dev.kelpfs.cli.command.FlagWarnings;
import dev.kelpfs.cli.command.Invocation;
import dev.kelpfs.cli.command.ProcessContext;
import dev.kelpfs.cli.command.StartException;
import dev.kelpfs.cli.command.Terminals.Standard;
import dev.kelpfs.core.ServerAddress;
import dev.kelpfs.core.config.Configuration;
import dev.kelpfs.core.config.ConfigurationException;
import dev.kelpfs.core.tls.ClientTls;
import dev.kelpfs.flags.Flag;
import dev.kelpfs.rpc.RpcChannels;
import dev.kelpfs.shell.Shell;
import dev.kelpfs.shell.ShellConfiguration;
import dev.kelpfs.shell.ShellContext;
import java.io.IOException;
import java.security.SecureRandom;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/** The {@code weed shell} command. Source: docs/protocol/command-line.md, Other commands. */
final class WeedShellCommand {
    private static final String DEFAULT_MASTER = "localhost:9333";
    private static final Duration TIMEOUT = Duration.ofSeconds(30);

    static final Command COMMAND = Command.named("shell", "run the interactive admin shell")
            .example("-master=localhost:9333")
            .description("""
                On a terminal, shows a prompt with tab completion and history; "help" lists the commands.
                Otherwise, reads commands from stdin, one per line or separated by semicolons:

                    echo "lock; volume.vacuum -garbageThreshold=0.1; unlock" | weed shell

                A failed command prints an error to stderr and does not stop later commands. Exits with 0 if all commands
                succeeded, otherwise 1. Each command waits up to 30 seconds for a master. An unresponsive server is
                reported after 10 seconds, or after a minute if it hangs during a long-running operation.""")
            .flags(
                    Flag.text(
                            "master",
                            "",
                            "master addresses; defaults to the masters of -cluster, or " + DEFAULT_MASTER),
                    Flag.text("cluster", "", "cluster name in shell.toml; defaults to cluster.default"),
                    Flag.text("filerGroup", "", "filer group that commands operate on"),
                    Flag.text(
                            "filer",
                            "",
                            "filer address for fs commands; defaults to a filer registered with the masters"),
                    Flag.toggle("debug", false, "show log output and the addresses in use"))
            .quiet()
            .runs(WeedShellCommand::run);

    private WeedShellCommand() {}

    private static ExitCode run(Invocation invocation) throws StartException {
        ProcessContext context = invocation.context();
        for (String notice : FlagWarnings.of(invocation.flags())) context.err().println("weed shell: " + notice);
        Configuration configuration = configuration(invocation, "shell");
        List<ServerAddress> masters = masters(invocation, configuration);
        if (invocation.flags().isOn("debug")) context.err().println("masters: " + masters);
        ClientTls tls;
        try {
            tls = ClusterAccess.tls(
                    invocation, masters, warning -> context.err().println("weed shell: " + warning));
        } catch (ConfigurationException e) {
            throw new StartException(String.valueOf(e.getMessage()), e);
        }
        boolean interactive = context.terminals().isTerminal(Standard.IN)
                && context.terminals().isTerminal(Standard.OUT);
        Admin.Options options = new Admin.Options(
                masters, filer(invocation, configuration), invocation.flags().text("filerGroup"), TIMEOUT, tls);
        ShellContext shellContext = new ShellContext(
                context.in(),
                context.out(),
                context.err(),
                interactive,
                context.temporaryDirectory().resolve("weed-shell"),
                context.detectedHost().get(),
                context.ticker(),
                context.progress(),
                new SecureRandom(),
                context.clock());
        try (RpcChannels channels = ClusterAccess.channels(tls)) {
            boolean done = new Shell(
                            options,
                            shellContext,
                            channels,
                            System.getProperty("user.name", "unknown"),
                            () -> configuration(invocation, "notification"))
                    .run();
            // An interactive user has already seen the errors, so exit with 0.
            return done || interactive ? ExitCode.OK : ExitCode.FAILED;
        } catch (IOException e) {
            throw new StartException("cannot read commands: " + e.getMessage(), e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return ExitCode.FAILED;
        }
    }

    private static List<ServerAddress> masters(Invocation invocation, Configuration configuration)
            throws StartException {
        String given = invocation.flags().text("master");
        try {
            String text = given.isEmpty()
                    ? ShellConfiguration.masters(
                                    configuration, invocation.flags().text("cluster"))
                            .orElse(DEFAULT_MASTER)
                    : given;
            List<ServerAddress> masters = ServerAddress.parseList(text);
            if (masters.isEmpty()) throw new StartException("-master contains no address, got \"" + text + "\"");
            return masters;
        } catch (ConfigurationException e) {
            throw new StartException(String.valueOf(e.getMessage()), e);
        } catch (IllegalArgumentException e) {
            throw new StartException("-master: " + e.getMessage(), e);
        }
    }

    /**
     * Returns the filer from {@code -filer}. Falls back to the filer in shell.toml only if the masters also come from
     * that file.
     */
    private static Optional<ServerAddress> filer(Invocation invocation, Configuration configuration)
            throws StartException {
        String given = invocation.flags().text("filer");
        boolean isConfigured =
                given.isEmpty() && invocation.flags().text("master").isEmpty();
        Optional<String> text = isConfigured
                ? ShellConfiguration.filer(configuration, invocation.flags().text("cluster"))
                : Optional.of(given).filter(filer -> !filer.isEmpty());
        try {
            return text.map(ServerAddress::parse);
        } catch (IllegalArgumentException e) {
            throw new StartException("-filer: " + e.getMessage(), e);
        }
    }

    private static Configuration configuration(Invocation invocation, String file) {
        Configuration configuration = ConfigurationFiles.of(invocation).load(List.of(file));
        for (String warning : configuration.warnings())
            invocation.context().err().println("weed shell: " + warning);
        return configuration;
    }
}
