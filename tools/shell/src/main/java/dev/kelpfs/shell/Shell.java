package dev.kelpfs.shell;

import dev.kelpfs.rpc.RpcChannels;
import dev.kelpfs.shell.client.AdminLock;
import dev.kelpfs.shell.client.CurrentFiler;
import dev.kelpfs.shell.client.FilerRpc;
import dev.kelpfs.shell.client.MasterRpc;
import dev.kelpfs.shell.client.VolumeServerRpc;
import dev.kelpfs.shell.command.ShellCommand;
import dev.kelpfs.shell.command.ShellSession;
import dev.kelpfs.shell.parser.ShellLine;
import java.io.IOException;
import java.util.List;
import java.util.Optional;

/**
 * A shell session. Reads commands from a terminal or a pipe, showing a prompt only on a terminal. A failed command does
 * not stop later commands, but causes a nonzero exit code. The admin lock is released on exit.
 */
public final class Shell {
    private final ShellOptions options;
    private final ShellContext context;
    private final RpcChannels channels;
    private final String user;

    /**
     * Creates a shell that records no events.
     *
     * @param channels closed by the caller after the shell exits
     */
    public Shell(ShellOptions options, ShellContext context, RpcChannels channels) {
        this(options, context, channels, "");
    }

    /**
     * Creates a shell that records changes in the event log.
     *
     * @param user the user to whom changes are attributed; if empty, nothing is recorded
     */
    public Shell(ShellOptions options, ShellContext context, RpcChannels channels, String user) {
        this.options = options;
        this.context = context;
        this.channels = channels;
        this.user = user;
    }

    /**
     * Runs until the end of input or an exit command.
     *
     * @return false if any command failed
     * @throws IOException if the terminal or the input cannot be read
     */
    public boolean run() throws IOException, InterruptedException {
        MasterRpc masters =
                new MasterRpc(options.masters(), channels, context.ticker(), context.pause(), options.timeout());
        FilerRpc filers = new FilerRpc(channels);
        List<ShellCommand> commands = ShellCommands.all();
        try (CurrentFiler filer =
                        new CurrentFiler(options.filer(), masters, options.filerGroup(), options.tls(), filers);
                AdminLock lock = new AdminLock(masters, context.clientName(), context.ticker(), context.pause());
                LineSource lines =
                        context.interactive() ? new TerminalLines(context, commands) : new ScriptLines(context.in())) {
            ShellSession session = new ShellSession(
                    masters,
                    new VolumeServerRpc(channels),
                    filers,
                    lock,
                    options.filerGroup(),
                    context.pause(),
                    context.progress(),
                    channels,
                    context.random(),
                    context.clock(),
                    context.ticker(),
                    filer,
                    options.notifications(),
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
