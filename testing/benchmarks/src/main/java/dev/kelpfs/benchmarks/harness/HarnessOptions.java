package dev.kelpfs.benchmarks.harness;

import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * Command-line options for the harness.
 *
 * @param weed the launcher under test
 * @param rounds number of rounds; the table shows medians
 * @param seconds duration of one measurement
 * @param connections number of keep-alive connections
 * @param useBuiltInLoad whether to use the built-in load generator even if wrk is installed
 * @param directory parent of the data directories, on the disk under test
 * @param baseline the baseline launcher, for {@link PairsHarness}
 */
record HarnessOptions(
        Path weed,
        int rounds,
        int seconds,
        int connections,
        boolean useBuiltInLoad,
        Path directory,
        Optional<Path> baseline) {
    static final String USAGE = "usage: bench [-rounds=5] [-seconds=4] [-connections=64] [-load=wrk|own]"
            + " [-dir=<parent of data directories>]";

    private static final Set<String> KNOWN_FLAGS =
            Set.of("weed", "rounds", "seconds", "connections", "load", "dir", "against");

    HarnessOptions {
        if (rounds < 1 || rounds > 99)
            throw new IllegalArgumentException("-rounds must be between 1 and 99, got " + rounds);
        if (seconds < 1 || seconds > 600)
            throw new IllegalArgumentException("-seconds must be between 1 and 600, got " + seconds);
        if (connections < 1 || connections > 5_000) {
            throw new IllegalArgumentException("-connections must be between 1 and 5000, got " + connections);
        }
    }

    /**
     * Parses the command line.
     *
     * @throws IllegalArgumentException if an argument is invalid; the message gives the reason
     */
    static HarnessOptions parse(String... arguments) {
        Map<String, String> flags = new HashMap<>();
        for (String argument : arguments) {
            String[] parts = argument.replaceFirst("^--?", "").split("=", 2);
            if (!argument.startsWith("-") || parts.length < 2 || !KNOWN_FLAGS.contains(parts[0])) {
                throw new IllegalArgumentException("invalid argument \"" + argument + "\"\n" + USAGE);
            }
            flags.put(parts[0], parts[1]);
        }
        String load = flags.getOrDefault("load", "wrk");
        if (!Set.of("wrk", "own").contains(load))
            throw new IllegalArgumentException("-load must be wrk or own, got " + load);
        return new HarnessOptions(
                Path.of(flags.getOrDefault("weed", "./weed")).toAbsolutePath().normalize(),
                number(flags, "rounds", 5),
                number(flags, "seconds", 4),
                number(flags, "connections", 64),
                load.equals("own"),
                Path.of(flags.getOrDefault("dir", System.getProperty("java.io.tmpdir"))),
                Optional.ofNullable(flags.get("against"))
                        .map(text -> Path.of(text).toAbsolutePath().normalize()));
    }

    private static int number(Map<String, String> flags, String name, int defaultValue) {
        String text = flags.get(name);
        if (text == null) return defaultValue;
        try {
            return Integer.parseInt(text);
        } catch (NumberFormatException e) {
            throw new IllegalArgumentException("-" + name + " must be a number, got \"" + text + "\"", e);
        }
    }
}
