package dev.kelpfs.mount.kernel;

import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.stream.Stream;

/**
 * Specifies how a mount is restarted after its process is killed.
 *
 * @param command this process's command line, which is run again
 * @param environment this process's environment
 * @param isRestarted whether this process replaces another
 * @param connection the descriptor of the previous process's kernel connection; if empty, the directory is remounted
 * @param keeper holds the connection instead of a watchdog, if a supervisor restarts this process
 */
public record Restart(
        List<String> command,
        Map<String, String> environment,
        boolean isRestarted,
        OptionalInt connection,
        Optional<KeeperClient> keeper) {
    /** Environment variable that passes the connection state to the next process. */
    private static final String VARIABLE = "KELP_MOUNT_CONNECTION";

    private static final String OPEN = "open";
    private static final String CLOSED = "closed";

    /** Disables restarts. */
    public static final Restart NONE = new Restart(List.of(), Map.of(), false, OptionalInt.empty(), Optional.empty());

    public static Restart of(List<String> command, Map<String, String> environment) {
        String state = environment.getOrDefault(VARIABLE, "");
        return new Restart(
                List.copyOf(command),
                Map.copyOf(environment),
                !state.isEmpty(),
                state.equals(OPEN) ? OptionalInt.of(Watchdog.CONNECTION) : OptionalInt.empty(),
                Optional.empty());
    }

    /** Returns the settings for a mount with a keeper, and takes over the connection that it holds, if any. */
    public static Restart through(KeeperClient keeper) throws IOException, InterruptedException {
        OptionalInt connection = keeper.take();
        return new Restart(List.of(), Map.of(), connection.isPresent(), connection, Optional.of(keeper));
    }

    /** Returns whether the directory is still mounted, and waits for this process to serve it. */
    public boolean hasConnection() {
        return connection.isPresent();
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
