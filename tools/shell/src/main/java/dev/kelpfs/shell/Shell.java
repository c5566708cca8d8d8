package dev.kelpfs.shell;

import dev.kelpfs.admin.Admin;
import dev.kelpfs.core.config.Configuration;
import dev.kelpfs.rpc.RpcChannels;
import dev.kelpfs.shell.command.CommandRun.ShellSession;
import dev.kelpfs.shell.command.ShellCommand;
import dev.kelpfs.shell.command.WorkingDirectory;
import java.io.Closeable;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;

/**
 * A shell session. Reads commands from a terminal or a pipe, showing a prompt only on a terminal. A failed command does
 * not stop later commands, but causes a nonzero exit code. The admin lock is released on exit.
 */
public final class Shell {
    /** A source of shell input lines. */
    interface LineSource extends Closeable {
        /** Returns the next line, or empty at the end of input. */
        Optional<String> next() throws IOException;
    }

    private final Admin.Options options;
    private final ShellContext context;
    private final RpcChannels channels;
    private final String user;
    private final Supplier<Configuration> notifications;

    /**
     * Creates a shell that records no events.
     *
     * @param channels closed by the caller after the shell exits
     */
    public Shell(Admin.Options options, ShellContext context, RpcChannels channels) {
        this(options, context, channels, "", () -> Configuration.empty());
    }

    /**
     * Creates a shell that records changes in the event log.
     *
     * @param user the user to whom changes are attributed; if empty, nothing is recorded
     * @param notifications loads {@code notification.toml} on demand
     */
    public Shell(
            Admin.Options options,
            ShellContext context,
            RpcChannels channels,
            String user,
            Supplier<Configuration> notifications) {
        this.options = options;
        this.context = context;
        this.channels = channels;
        this.user = user;
        this.notifications = notifications;
    }

    /**
     * Runs until the end of input or an exit command.
     *
     * @return false if any command failed
     * @throws IOException if the terminal or the input cannot be read
     */
    public boolean run() throws IOException, InterruptedException {

        List<ShellCommand> commands = ShellCommands.all();
        try (Admin admin = Admin.connect(
                        options, context.clientName(), channels, context.clock(), context.ticker(), context.random());
                LineSource lines =
                        context.interactive() ? new TerminalLines(context, commands) : new ScriptLines(context.in())) {
            ShellSession session = new ShellSession(
                    admin,
                    new WorkingDirectory(),
                    context.progress(),
                    notifications,
                    user.isEmpty() ? context.clientName() : user + " at " + context.clientName());
            return run(
                    new CommandRunner(
                            commands,
                            session,
                            new ChangeRecorder(session, user, context.clientName()),
                            context.out(),
                            context.err()),
                    lines);
        }
    }

    private static boolean run(CommandRunner runner, LineSource lines) throws IOException, InterruptedException {
        boolean allDone = true;
        for (Optional<String> line = lines.next(); line.isPresent(); line = lines.next()) {
            for (String command : ShellLine.commands(line.get())) {
                switch (runner.run(command)) {
                    case DONE -> {}
                    case FAILED -> allDone = false;
                    case EXIT -> {
                        return allDone;
                    }
                }
            }
        }
        return allDone;
    }
}
