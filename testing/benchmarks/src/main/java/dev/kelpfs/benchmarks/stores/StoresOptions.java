package dev.kelpfs.benchmarks.stores;

import java.time.Duration;
import java.util.List;

/**
 * Command-line options for {@link StoresHarness}.
 *
 * @param databases databases to benchmark: a subset of {@link #ALL}
 * @param clients number of concurrent clients
 * @param duration duration of each load run
 */
record StoresOptions(List<String> databases, int clients, int rounds, Duration duration) {
    static final List<String> ALL = List.of("redis", "postgres", "mariadb", "cassandra");
    private static final String USAGE =
            "usage: bench stores [-only=redis,postgres,mariadb,cassandra] [-clients=64] [-rounds=3] [-seconds=3]";

    /**
     * Parses the command line.
     *
     * @throws IllegalArgumentException if an argument is invalid; the message gives the reason
     */
    static StoresOptions parse(String... arguments) {
        List<String> databases = ALL;
        int clients = 64;
        int rounds = 3;
        int seconds = 3;
        for (String argument : arguments) {
            String value = argument.substring(argument.indexOf('=') + 1);
            if (argument.startsWith("-only=")) databases = List.of(value.split(","));
            else if (argument.startsWith("-clients=")) clients = number(argument, value, 1000);
            else if (argument.startsWith("-rounds=")) rounds = number(argument, value, 100);
            else if (argument.startsWith("-seconds=")) seconds = number(argument, value, 600);
            else throw new IllegalArgumentException("unknown option " + argument + "\n" + USAGE);
        }
        if (ALL.containsAll(databases))
            return new StoresOptions(databases, clients, rounds, Duration.ofSeconds(seconds));
        throw new IllegalArgumentException("-only must be a subset of " + ALL + ", got " + databases + "\n" + USAGE);
    }

    private static int number(String argument, String value, int max) {
        if (value.matches("[0-9]{1,4}") && Integer.parseInt(value) >= 1 && Integer.parseInt(value) <= max)
            return Integer.parseInt(value);
        throw new IllegalArgumentException("expected a number between 1 and " + max + " in " + argument + "\n" + USAGE);
    }
}
