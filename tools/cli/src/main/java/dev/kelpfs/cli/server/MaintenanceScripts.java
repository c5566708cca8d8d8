package dev.kelpfs.cli.server;

import dev.kelpfs.admin.Admin;
import dev.kelpfs.admin.MasterRpc;
import dev.kelpfs.admin.ServerCallException;
import dev.kelpfs.core.PeriodicTask;
import dev.kelpfs.core.ServerAddress;
import dev.kelpfs.core.Ticker;
import dev.kelpfs.core.tls.ClientTls;
import dev.kelpfs.master.MasterConfig;
import dev.kelpfs.rpc.RpcChannels;
import dev.kelpfs.serving.Server;
import dev.kelpfs.serving.ServerEnvironment;
import dev.kelpfs.shell.Shell;
import dev.kelpfs.shell.ShellContext;
import dev.kelpfs.shell.ShellLine;
import dev.kelpfs.shell.command.ProgressScreen;
import dev.kelpfs.wire.kelp.ClusterHealth;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.time.InstantSource;
import java.util.List;
import java.util.random.RandomGenerator;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Periodically runs the shell commands in {@code master.maintenance.scripts} while this process's master is the leader.
 * Their output goes to the log. Source: docs/protocol/configuration.md, Keys.
 */
final class MaintenanceScripts implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(MaintenanceScripts.class);
    private static final Duration TIMEOUT = Duration.ofSeconds(30);
    private static final String NAME = "maintenance scripts";

    private final ServerAddress master;
    private final String script;
    private final RpcChannels channels;
    private final ClientTls tls;
    private final InstantSource clock;
    private final Ticker ticker;
    private final RandomGenerator random;
    private final PeriodicTask task;

    private MaintenanceScripts(Server master, MasterConfig config, ServerEnvironment environment) {
        this.master = master.address();
        this.script = withLock(config.get(MasterConfig.SCRIPTS));
        this.channels = new RpcChannels(environment.rpc(), master.clientTls());
        this.tls = master.clientTls();
        this.clock = environment.clock();
        this.ticker = environment.ticker();
        this.random = environment.random();
        this.task = new PeriodicTask(
                "running master.maintenance.scripts",
                Thread.ofVirtual().name("kelp-maintenance-scripts").factory(),
                ticker,
                Duration.ofMinutes(config.get(MasterConfig.SCRIPT_MINUTES)),
                this::runIfLeader);
    }

    /** Returns the companions for a master, or none if no scripts are configured. */
    static List<Component.Companion> of(MasterConfig config) {
        return config.get(MasterConfig.SCRIPTS).isBlank()
                ? List.of()
                : List.of((server, environment) -> start(server, config, environment));
    }

    static MaintenanceScripts start(Server server, MasterConfig config, ServerEnvironment environment) {
        MaintenanceScripts scripts = new MaintenanceScripts(server, config, environment);
        scripts.task.start();
        return scripts;
    }

    /**
     * Wraps a script in {@code lock} and {@code unlock}, unless it runs {@code lock} itself. Commands that modify the
     * cluster require the lock.
     */
    static String withLock(String commands) {
        boolean locks = commands.lines()
                .flatMap(line -> ShellLine.commands(line).stream())
                .anyMatch(command -> command.strip().equals("lock"));
        return locks ? commands : "lock\n" + commands + "\nunlock\n";
    }

    private void runIfLeader() throws InterruptedException {
        if (isLeader()) run();
    }

    private boolean isLeader() {
        try {
            return new MasterRpc(List.of(master), channels, ticker, TIMEOUT)
                    .health(master)
                    .filter(ClusterHealth::getLeads)
                    .isPresent();
        } catch (ServerCallException e) {
            return false;
        }
    }

    private void run() throws InterruptedException {
        PrintStream out = new PrintStream(new LoggingOutputStream(), false, StandardCharsets.UTF_8);
        Admin.Options options = new Admin.Options(List.of(master), TIMEOUT, tls);
        ShellContext context = new ShellContext(
                new ByteArrayInputStream(script.getBytes(StandardCharsets.UTF_8)),
                out,
                out,
                false,
                Path.of("."),
                NAME,
                ticker,
                new ProgressScreen(out, () -> false, ticker),
                random,
                clock);
        try {
            boolean done = new Shell(options, context, channels).run();
            if (!done) LOG.warn("some commands in master.maintenance.scripts failed; see the preceding log lines");
        } catch (IOException | RuntimeException e) {
            LOG.error("failed to run master.maintenance.scripts", e);
        }
    }

    /** An output stream that logs each line written to it. Not thread-safe. */
    private static final class LoggingOutputStream extends OutputStream {
        private static final int MAX_BYTES = 8 << 10;

        private final ByteArrayOutputStream line = new ByteArrayOutputStream();

        @Override
        public void write(int b) {
            if (b != '\n') line.write(b);
            if (b != '\n' && line.size() < MAX_BYTES) return;
            LOG.info("{}: {}", NAME, line.toString(StandardCharsets.UTF_8));
            line.reset();
        }
    }

    @Override
    public void close() {
        task.close();
        channels.close();
    }
}
