package dev.kelpfs.shell;

import java.util.ArrayList;
import java.util.List;

/** Parses an input line into {@code ;}-separated commands, and commands into words. */
public final class ShellLine {
    private ShellLine() {}

    /**
     * Splits a line into commands, skipping blank ones. For compatibility with existing scripts, a {@code ;} separates
     * commands even inside quotes.
     */
    public static List<String> commands(String line) {
        List<String> commands = new ArrayList<>();
        for (String part : line.split(";")) {
            if (!part.isBlank()) commands.add(part.strip());
        }
        return commands;
    }

    /**
     * Splits a command into words on spaces and tabs. Single and double quotes group characters, even within a word; a
     * backslash escapes the next character except in single quotes; a word that consists only of empty quotes is
     * dropped.
     *
     * @throws IllegalArgumentException on an unterminated quote or a trailing backslash
     */
    public static List<String> words(String command) {
        List<String> words = new ArrayList<>();
        StringBuilder word = new StringBuilder();
        char quote = 0;
        for (int i = 0; i < command.length(); i++) {
            char c = command.charAt(i);
            boolean escape = c == '\\' && quote != '\'';
            if (escape) {
                if (++i == command.length())
                    throw new IllegalArgumentException("trailing backslash at the end of the command");
                word.append(command.charAt(i));
            } else if (quote != 0) {
                if (c == quote) quote = 0;
                else word.append(c);
            } else if (c == '\'' || c == '"') {
                quote = c;
            } else if (c == ' ' || c == '\t') {
                end(word, words);
            } else {
                word.append(c);
            }
        }
        if (quote != 0) throw new IllegalArgumentException("unterminated " + quote + " quote");
        end(word, words);
        return words;
    }

    private static void end(StringBuilder word, List<String> words) {
        if (!word.isEmpty()) words.add(word.toString());
        word.setLength(0);
    }
}
