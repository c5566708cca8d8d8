package dev.kelpfs.cli.server;

import dev.kelpfs.cli.command.Invocation;
import dev.kelpfs.core.KelpVersion;
import dev.kelpfs.flags.FlagTable;
import dev.kelpfs.flags.FlagValues;
import dev.kelpfs.flags.FlagValues.Origin;
import dev.kelpfs.rpc.ProcessFlags;
import java.util.List;
import java.util.stream.Stream;

/** Describes the command line of a process for reporting to administrators. */
final class ReportedFlags {
    private ReportedFlags() {}

    static ProcessFlags of(String command, Invocation invocation) {
        String process = ProcessHandle.current().pid() + "-"
                + ProcessHandle.current()
                        .info()
                        .startInstant()
                        .map(start -> Long.toString(start.toEpochMilli()))
                        .orElse("0");
        // The global and command flags may both include the options file flag; report it only once.
        Stream<FlagValues.Displayed> global = invocation.global().displayValues().stream()
                .filter(flag -> !flag.name().equals(FlagTable.OPTIONS));
        List<ProcessFlags.Value> values = Stream.concat(invocation.flags().displayValues().stream(), global)
                .map(flag -> new ProcessFlags.Value(flag.name(), flag.value(), flag.defaultText(), text(flag.origin())))
                .toList();
        return new ProcessFlags(process, KelpVersion.full(), command, values);
    }

    private static String text(Origin origin) {
        return switch (origin) {
            case COMMAND_LINE -> "command line";
            case ENVIRONMENT -> "environment";
            case OPTIONS_FILE -> "options file";
            case DEFAULT -> "default";
        };
    }
}
