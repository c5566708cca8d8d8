package dev.kelpfs.shell;

import dev.kelpfs.admin.CommandException;
import dev.kelpfs.admin.Event;
import dev.kelpfs.core.IoErrorText;
import dev.kelpfs.core.config.SpellingSuggestion;
import dev.kelpfs.entry.EntryPathException;
import dev.kelpfs.flags.CommandLine;
import dev.kelpfs.flags.FeatureStatus;
import dev.kelpfs.flags.Flag;
import dev.kelpfs.flags.FlagValues;
import dev.kelpfs.flags.ParseResult;
import dev.kelpfs.shell.command.CommandRun;
import dev.kelpfs.shell.command.CommandRun.ShellSession;
import dev.kelpfs.shell.command.ShellCommand;
import java.io.IOException;
import java.io.PrintStream;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Runs commands sequentially and reports errors. Not thread-safe. */
final class CommandRunner {
    private static final Logger LOG = LoggerFactory.getLogger(CommandRunner.class);
    private static final String FILER_PREFIX = "fs.";

    /** The result of a command. */
    enum Outcome {
        DONE,
        FAILED,
        EXIT
    }

    private final List<ShellCommand> commands;
    private final ShellHelp help;
    private final ShellSession session;
    private final ChangeRecorder recorder;
    private final PrintStream out;
    private final PrintStream err;

    CommandRunner(
            List<ShellCommand> commands,
            ShellSession session,
            ChangeRecorder recorder,
            PrintStream out,
            PrintStream err) {
        this.commands = List.copyOf(commands);
        this.help = new ShellHelp(this.commands);
        this.session = session;
        this.recorder = recorder;
        this.out = out;
        this.err = err;
    }

    /**
     * Runs one command.
     *
     * @param text a single command, containing no {@code ;}
     */
    Outcome run(String text) throws InterruptedException {
        List<String> words;
        try {
            words = ShellLine.words(text);
        } catch (IllegalArgumentException e) {
            return failed(String.valueOf(e.getMessage()));
        }
        if (words.isEmpty()) return Outcome.DONE;
        String name = words.getFirst();
        List<String> arguments = words.subList(1, words.size());
        return switch (name) {
            case "exit", "quit" -> Outcome.EXIT;
            case "help", "?" -> help(arguments);
            default -> {
                Optional<ShellCommand> command = find(name);
                yield command.isPresent() ? run(command.get(), arguments, text) : unknown(name);
            }
        };
    }

    private Outcome run(ShellCommand command, List<String> arguments, String text) throws InterruptedException {
        List<String> words = ShortFlags.expand(arguments, command.flags());
        return switch (new CommandLine(command.flags(), Map.of(), file -> Optional.empty()).read(words)) {
            case ParseResult.HelpRequested _ -> {
                err.print(ShellHelp.usage(command));
                yield Outcome.DONE;
            }
            case ParseResult.Rejected(var lines) -> {
                err.println(String.join("; ", lines) + "\nFor options, run: " + command.name() + " -h");
                yield Outcome.FAILED;
            }
            case ParseResult.Parsed(var flags, var rest) -> run(command, flags, rest, text);
        };
    }

    private Outcome run(ShellCommand command, FlagValues flags, List<String> rest, String text)
            throws InterruptedException {
        for (Flag flag : flags.changed()) {
            if (flag.support() instanceof FeatureStatus.Rejected(var what)) {
                return failed(command.name() + ": -" + flag.name() + " is not supported, because this release has no "
                        + what + "; no changes were made");
            }
            if (flag.support() instanceof FeatureStatus.Ignored(var what)) {
                err.println("-" + flag.name() + " is ignored: this release has no " + what);
            }
            if (flag.support() instanceof FeatureStatus.Unneeded(var why)) {
                err.println("-" + flag.name() + " has no effect: " + why);
            }
        }
        if (command.needsLock()) {
            if (!session.admin().lock().confirm()) {
                return failed(command.name()
                        + (session.admin().lock().isLost()
                                ? ": " + session.admin().lock().lossMessage()
                                : " requires the admin lock; run lock first"));
            }
            session.admin().lock().setActivity(text);
        }
        try {
            // SeaweedFS's Helm chart ends commands with "-apply true", where the switch alone has that effect.
            boolean isRedundant = rest.equals(List.of("true")) && text.strip().matches(".* --?apply +true");
            if (!rest.isEmpty() && !isRedundant && !command.takesArguments()) {
                throw new CommandException(
                        "unexpected arguments \"" + String.join(" ", rest) + "\"; this command takes only flags");
            }
            command.body().run(new CommandRun(flags, rest, session, out, err));
            recorder.add(command, flags, ShellLine.words(text), Event.DONE);
            return Outcome.DONE;
        } catch (CommandException | IOException | EntryPathException e) {
            LOG.debug("{}", text, e);
            // Record the failure, since the command may have made partial changes. Skip this after a server error, when
            // the filer may be unreachable too.
            if (e instanceof CommandException) recorder.add(command, flags, ShellLine.words(text), IoErrorText.of(e));
            return failed(command.name() + ": " + IoErrorText.of(e));
        } catch (RuntimeException e) {
            // Keep the shell running after an internal error, so that a later command can still release the lock.
            LOG.error("{}", text, e);
            return failed(command.name() + ": internal error: " + e + "; run weed shell -debug for a stack trace");
        } finally {
            out.flush();
        }
    }

    private Outcome help(List<String> topics) {
        if (topics.isEmpty()) {
            out.print(help.list());
            return Outcome.DONE;
        }
        for (String topic : topics) {
            Optional<ShellCommand> command = find(topic);
            if (command.isPresent()) out.print(ShellHelp.of(command.get()));
            else if (ShellHelp.ofBuiltIn(topic).isPresent())
                out.print(ShellHelp.ofBuiltIn(topic).get());
            else return unknown(topic);
        }
        return Outcome.DONE;
    }

    /** Finds a command by name; the {@code fs.} prefix is optional. */
    private Optional<ShellCommand> find(String name) {
        return commands.stream()
                .filter(command -> command.name().equals(name) || command.name().equals(FILER_PREFIX + name))
                .findFirst();
    }

    private Outcome unknown(String name) {
        err.println("unknown command: " + name);
        List<String> known = Stream.concat(commands.stream().map(ShellCommand::name), ShellHelp.builtIns().stream())
                .toList();
        SpellingSuggestion.of(name, known).ifPresent(suggestion -> err.println("did you mean " + suggestion + "?"));
        return Outcome.FAILED;
    }

    private Outcome failed(String reason) {
        err.println("error: " + reason);
        return Outcome.FAILED;
    }
}
