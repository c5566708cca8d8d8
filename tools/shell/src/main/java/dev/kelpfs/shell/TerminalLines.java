package dev.kelpfs.shell;

import dev.kelpfs.shell.command.ShellCommand;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import org.jline.reader.Candidate;
import org.jline.reader.EndOfFileException;
import org.jline.reader.LineReader;
import org.jline.reader.LineReaderBuilder;
import org.jline.reader.UserInterruptException;
import org.jline.terminal.Terminal;
import org.jline.terminal.TerminalBuilder;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Reads lines from a terminal, with line editing, persistent history and tab completion of command names. */
final class TerminalLines implements Shell.LineSource {
    private static final Logger LOG = LoggerFactory.getLogger(TerminalLines.class);
    private static final String PROMPT = "> ";

    private final Terminal terminal;
    private final LineReader reader;

    TerminalLines(ShellContext context, List<ShellCommand> commands) throws IOException {
        this(TerminalBuilder.builder().system(true).build(), context.historyFile(), commands);
    }

    /**
     * Creates a reader on the given terminal.
     *
     * @param terminal closed by {@link #close}
     */
    TerminalLines(Terminal terminal, Path historyFile, List<ShellCommand> commands) {
        this.terminal = terminal;
        reader = LineReaderBuilder.builder()
                .terminal(terminal)
                .appName("weed-shell")
                .variable(LineReader.HISTORY_FILE, historyFile)
                .option(LineReader.Option.DISABLE_EVENT_EXPANSION, true)
                .option(LineReader.Option.HISTORY_IGNORE_SPACE, false)
                .option(LineReader.Option.HISTORY_TIMESTAMPED, false)
                .completer((_, line, candidates) -> {
                    if (line.wordIndex() > 0) return;
                    String typed = line.word().toLowerCase(Locale.ROOT);
                    names(commands).stream()
                            .filter(name -> name.startsWith(typed))
                            .map(Candidate::new)
                            .forEach(candidates::add);
                })
                .build();
        try {
            reader.getHistory().attach(reader);
        } catch (UncheckedIOException e) {
            // The file was not written by this shell, so leave it untouched and disable history.
            LOG.warn(
                    "history is disabled because {} is not a valid history file: {}; delete it",
                    historyFile,
                    e.getMessage());
            reader.setVariable(LineReader.HISTORY_FILE, null);
        }
    }

    private static List<String> names(List<ShellCommand> commands) {
        List<String> names = new ArrayList<>(ShellHelp.builtIns());
        commands.forEach(command -> names.add(command.name()));
        return names;
    }

    @Override
    public Optional<String> next() {
        try {
            return Optional.of(reader.readLine(PROMPT));
        } catch (EndOfFileException | UserInterruptException e) {
            return Optional.empty();
        }
    }

    @Override
    public void close() throws IOException {
        try {
            reader.getHistory().save();
        } catch (IOException e) {
            // The file may belong to another user. This does not affect the commands that already ran.
            LOG.warn("cannot save the shell history: {}", e.toString());
        } finally {
            terminal.close();
        }
    }
}
