package dev.kelpfs.benchmarks.failover;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/**
 * Command-line options.
 *
 * @param weed the launcher under test
 * @param rounds number of leader failures to measure, per failure type and deployment
 * @param fresh number of starts from empty directories, per deployment
 * @param volumes number of volumes in the restart or large-cluster scenario; 0 skips the restart scenario
 * @param restarts number of restarts in the restart scenario
 * @param deployments process layouts to measure
 * @param servers number of simulated volume servers in a large cluster; if nonzero, only that cluster is measured
 * @param only large-cluster scenarios to run; empty for all
 */
record FailoverOptions(
        Path weed,
        int rounds,
        int fresh,
        int volumes,
        int restarts,
        List<Deployment> deployments,
        int servers,
        List<String> only) {
    static final String USAGE =
            "usage: bench failover [-rounds=30] [-fresh=3] [-volumes=1000] [-restarts=3] [-form=three|six|both]\n"
                    + "       bench failover -servers=1000 -volumes=1000000 [-rounds=30] [-only=leader,rack,reconnect,restart,idle]";
    private static final List<String> PARTS = List.of("leader", "rack", "reconnect", "restart", "idle");

    private static final int MAX_SERVERS = 10_000;
    private static final int MAX_VOLUMES = 10_000;
    private static final int MAX_SIMULATED_VOLUMES = 10_000_000;

    FailoverOptions {
        only = List.copyOf(only);
        if (!PARTS.containsAll(only))
            throw new IllegalArgumentException("-only must be a subset of " + PARTS + ", got " + only);
        if (rounds < 0 || rounds > 1_000)
            throw new IllegalArgumentException("-rounds must be between 0 and 1000, got " + rounds);
        if (fresh < 0 || fresh > 100)
            throw new IllegalArgumentException("-fresh must be between 0 and 100, got " + fresh);
        if (servers < 0 || servers > MAX_SERVERS) {
            throw new IllegalArgumentException("-servers must be between 0 and " + MAX_SERVERS + ", got " + servers);
        }
        int maxVolumes = servers == 0 ? MAX_VOLUMES : MAX_SIMULATED_VOLUMES;
        if (volumes < servers || volumes > maxVolumes) {
            throw new IllegalArgumentException(
                    "-volumes must be between " + servers + " and " + maxVolumes + ", got " + volumes);
        }
        if (restarts < 1 || restarts > 100)
            throw new IllegalArgumentException("-restarts must be between 1 and 100, got " + restarts);
    }

    boolean measures(String part) {
        return only.isEmpty() || only.contains(part);
    }

    /**
     * Parses the command line.
     *
     * @throws IllegalArgumentException if an argument is invalid; the message gives the reason
     */
    static FailoverOptions parse(String... arguments) {
        Path weed = Path.of("./weed");
        int rounds = 30;
        int fresh = 3;
        int volumes = 1_000;
        int restarts = 3;
        List<Deployment> deployments = List.of(Deployment.values());
        int servers = 0;
        List<String> only = List.of();
        for (String argument : arguments) {
            String[] parts = argument.replaceFirst("^--?", "").split("=", 2);
            if (!argument.startsWith("-") || parts.length < 2) throw invalidArgument(argument);
            switch (parts[0]) {
                case "weed" -> weed = Path.of(parts[1]);
                case "rounds" -> rounds = number(argument, parts[1]);
                case "fresh" -> fresh = number(argument, parts[1]);
                case "volumes" -> volumes = number(argument, parts[1]);
                case "restarts" -> restarts = number(argument, parts[1]);
                case "servers" -> servers = number(argument, parts[1]);
                case "only" -> only = List.of(parts[1].split(","));
                case "form" -> deployments = deployments(argument, parts[1]);
                default -> throw invalidArgument(argument);
            }
        }
        return new FailoverOptions(
                weed.toAbsolutePath().normalize(), rounds, fresh, volumes, restarts, deployments, servers, only);
    }

    private static List<Deployment> deployments(String argument, String text) {
        if (text.equals("both")) return List.of(Deployment.values());
        List<Deployment> named = new ArrayList<>();
        for (Deployment deployment : Deployment.values()) {
            if (deployment.argument.equals(text)) named.add(deployment);
        }
        if (named.isEmpty()) throw invalidArgument(argument);
        return named;
    }

    private static int number(String argument, String text) {
        try {
            return Integer.parseInt(text);
        } catch (NumberFormatException e) {
            throw new IllegalArgumentException("invalid number in \"" + argument + "\"\n" + USAGE, e);
        }
    }

    private static IllegalArgumentException invalidArgument(String argument) {
        return new IllegalArgumentException("invalid argument \"" + argument + "\"\n" + USAGE);
    }
}
