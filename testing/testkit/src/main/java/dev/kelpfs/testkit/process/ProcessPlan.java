package dev.kelpfs.testkit.process;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * A command to run, with its working directory, environment and log file. Immutable; each {@code with} method returns a
 * modified copy.
 *
 * @param name process name for messages, such as "volume-2"
 * @param command the executable and its arguments
 * @param environment variables to set in addition to this process's environment
 * @param directory the working directory
 * @param log file that receives standard output and standard error; opened for append, so it survives restarts
 */
public record ProcessPlan(
        String name, List<String> command, Map<String, String> environment, Path directory, Path log) {
    public ProcessPlan {
        if (command.isEmpty()) throw new IllegalArgumentException(name + " has an empty command");
        command = List.copyOf(command);
        environment = Map.copyOf(environment);
    }

    /** Returns a plan that logs to {@code <directory>/<name>.log}. */
    public static ProcessPlan of(String name, Path directory, List<String> command) {
        return new ProcessPlan(name, command, Map.of(), directory, directory.resolve(name + ".log"));
    }

    /** Appends arguments. */
    public ProcessPlan withArguments(String... more) {
        List<String> extended = new ArrayList<>(command);
        extended.addAll(List.of(more));
        return new ProcessPlan(name, extended, environment, directory, log);
    }

    /** Adds or replaces a variable. */
    public ProcessPlan withEnvironment(String variable, String value) {
        Map<String, String> extended = new HashMap<>(environment);
        extended.put(variable, value);
        return new ProcessPlan(name, command, extended, directory, log);
    }
}
