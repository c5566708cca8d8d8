package dev.kelpfs.cli;

import dev.kelpfs.cli.command.Command;
import dev.kelpfs.flags.Flag;
import dev.kelpfs.flags.FlagType;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;

/** The subcommands and flags that a completion script offers. */
record CompletionWords(List<Word> globalFlags, List<Entry> commands) {
    /**
     * One flag.
     *
     * @param takesValue false for a boolean flag, which takes a value only after {@code =}
     */
    record Word(String flag, String help, boolean takesValue) {}

    /** One subcommand and its flags. */
    record Entry(String name, String summary, List<Word> flags) {}

    static CompletionWords of(Collection<Flag> globalFlags, List<Command> commands) {
        List<Entry> entries = new ArrayList<>();
        for (Command command : commands) {
            if (command.isSupported())
                entries.add(new Entry(
                        command.name(), command.summary(), words(command.flags().flags())));
        }
        entries.add(new Entry("help", "list commands, or show help for one command", List.of()));
        return new CompletionWords(words(globalFlags), List.copyOf(entries));
    }

    private static List<Word> words(Collection<Flag> flags) {
        return flags.stream()
                .map(flag -> new Word("-" + flag.name(), flag.help(), flag.type() != FlagType.SWITCH))
                .toList();
    }
}
