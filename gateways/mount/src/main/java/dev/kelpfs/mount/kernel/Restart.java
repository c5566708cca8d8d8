package dev.kelpfs.mount.kernel;

import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/**
 * Specifies how a mount is restarted after its process is killed.
 *
 * @param command this process's command line, which is run again
 * @param environment this process's environment
 * @param isRestarted whether this process was started by the watchdog
 * @param hasConnection whether this process inherited the open kernel connection; if not, the directory is remounted
 */
public record Restart(
        List<String> command, Map<String, String> environment, boolean isRestarted, boolean hasConnection) {
    /** Environment variable that passes the connection state to the next process. */
    private static final String VARIABLE = "KELP_MOUNT_CONNECTION";

    private static final String OPEN = "open";
    private static final String CLOSED = "closed";

    /** Disables restarts. */
    public static final Restart NONE = new Restart(List.of(), Map.of(), false, false);

    public static Restart of(List<String> command, Map<String, String> environment) {
        String state = environment.getOrDefault(VARIABLE, "");
        return new Restart(List.copyOf(command), Map.copyOf(environment), !state.isEmpty(), state.equals(OPEN));
    }

    /** Returns the environment for the restarted process. */
    List<String> next(boolean hasConnection) {
        return Stream.concat(
                        environment.entrySet().stream()
                                .filter(each -> !each.getKey().equals(VARIABLE))
                                .map(each -> each.getKey() + "=" + each.getValue()),
                        Stream.of(VARIABLE + "=" + (hasConnection ? OPEN : CLOSED)))
                .toList();
    }
}
