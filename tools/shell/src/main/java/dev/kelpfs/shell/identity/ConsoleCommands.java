package dev.kelpfs.shell.identity;

import dev.kelpfs.admin.CommandException;
import dev.kelpfs.admin.ConsoleSession;
import dev.kelpfs.admin.files.EntryWalk;
import dev.kelpfs.filerclient.FilerClient;
import dev.kelpfs.flags.Flag;
import dev.kelpfs.shell.command.CommandRun;
import dev.kelpfs.shell.command.ShellCommand;
import java.io.IOException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;

/** The {@code console.session.*} commands. */
public final class ConsoleCommands {
    private static final Flag ID = Flag.text("id", "", "session id, as shown by console.session.list");
    private static final Flag USER = Flag.text("user", "", "end all sessions of this user");

    private ConsoleCommands() {}

    /** A session, for text and JSON output. */
    private record SessionRow(
            String id,
            String user,
            String way,
            Instant started,
            Instant used,
            Instant ends,
            String address,
            String browser) {
        static SessionRow of(ConsoleSession session) {
            return new SessionRow(
                    session.id(),
                    session.user(),
                    session.loginMethod(),
                    session.started(),
                    session.used(),
                    session.ends(),
                    session.origin().address(),
                    session.origin().browser());
        }
    }

    public static List<ShellCommand> all() {
        return List.of(
                ShellCommand.named("console.session.list", "list active console sessions")
                        .description("Lists the sessions of all consoles in this cluster: user, login method, start"
                                + " time, last activity and client.")
                        .flags(CommandRun.FORMAT)
                        .runs(ConsoleCommands::list),
                ShellCommand.named("console.session.end", "revoke console sessions")
                        .description("Revokes one session, or all sessions of a user, effective immediately on all"
                                + " consoles. The user can log in again; to prevent that, use"
                                + " s3.user.disable.\nExample: console.session.end -user=anna")
                        .flags(ID, USER)
                        .runs(ConsoleCommands::end));
    }

    private static List<ConsoleSession> sessions(CommandRun run) throws IOException {
        FilerClient filer = run.filer();
        Instant now = run.admin().clock().instant();
        List<ConsoleSession> found = new ArrayList<>();
        new EntryWalk(filer)
                .children(
                        ConsoleSession.DIRECTORY.toString(),
                        "",
                        (_, file) -> ConsoleSession.read(file)
                                .filter(session -> !session.isExpired(now))
                                .ifPresent(found::add));
        return found;
    }

    private static void list(CommandRun run) throws CommandException, IOException {
        List<SessionRow> all = sessions(run).stream().map(SessionRow::of).toList();
        if (run.wantsJson()) run.json(all);
        else
            all.forEach(each -> run.out()
                    .println(each.id + "\t" + each.user + "\tby:" + each.way + "\tsince:" + each.started + "\tused:"
                            + each.used + "\tfrom:" + each.address + "\t" + each.browser));
    }

    private static void end(CommandRun run) throws CommandException, IOException {
        String id = run.flags().text(ID.name());
        String user = run.flags().text(USER.name());
        if (id.isEmpty() == user.isEmpty()) throw new CommandException("specify exactly one of -id and -user");
        List<ConsoleSession> found = sessions(run).stream()
                .filter(each -> each.id().equals(id) || each.user().equals(user))
                .toList();
        if (found.isEmpty())
            throw new CommandException("session not found; run console.session.list to see the active sessions");
        for (ConsoleSession each : found) {
            run.filer().delete(ConsoleSession.DIRECTORY.toString(), each.id(), false);
        }
        run.out().println("revoked " + found.size() + (found.size() == 1 ? " session" : " sessions"));
    }
}
