package dev.kelpfs.cli.command;

import dev.kelpfs.flags.Flag;

/** Output format of a tool. */
public enum OutputFormat {
    TEXT,
    JSON;

    public static final Flag FLAG = Flag.text("o", "text", "output format: text or json");

    public static OutputFormat of(Invocation invocation) throws InvalidArgumentsException {
        String text = invocation.flags().text(FLAG.name());
        return switch (text) {
            case "text", "" -> TEXT;
            case "json" -> JSON;
            default -> throw new InvalidArgumentsException("-o must be text or json, got \"" + text + "\"");
        };
    }
}
