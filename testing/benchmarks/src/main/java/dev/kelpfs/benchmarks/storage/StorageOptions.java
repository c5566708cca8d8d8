package dev.kelpfs.benchmarks.storage;

import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;

/**
 * Command-line options for the storage harness.
 *
 * @param needles number of needles in the volume that is opened
 * @param rounds number of rounds; the table shows medians
 * @param seconds duration of one measurement
 * @param writers number of threads that issue durable writes
 * @param volumes number of volumes in the multi-volume measurement
 * @param delay latency added to each sync, to simulate a slower disk
 * @param directory parent of the data directories, on the disk under test
 */
record StorageOptions(int needles, int rounds, int seconds, int writers, int volumes, Duration delay, Path directory) {
    static final String USAGE = "usage: bench storage [-needles=10000000] [-rounds=5] [-seconds=2] [-writers=64]"
            + " [-volumes=7] [-delay-ms=2] [-dir=<parent of data directories>]";

    StorageOptions {
        checkRange("needles", needles, 1, 100_000_000);
        checkRange("rounds", rounds, 1, 99);
        checkRange("seconds", seconds, 1, 600);
        checkRange("writers", writers, 1, 1_000);
        checkRange("volumes", volumes, 1, OpenedStore.MAX_VOLUMES);
        checkRange("delay-ms", delay.toMillis(), 0, 1_000);
    }

    private static void checkRange(String name, long value, long min, long max) {
        if (value < min || value > max) {
            throw new IllegalArgumentException(
                    "-" + name + " must be between " + min + " and " + max + ", got " + value);
        }
    }

    /**
     * Parses the command line.
     *
     * @throws IllegalArgumentException if an argument is invalid; the message gives the reason
     */
    static StorageOptions parse(String... arguments) {
        Map<String, String> flags = new HashMap<>();
        for (String argument : arguments) {
            String[] parts = argument.replaceFirst("^--?", "").split("=", 2);
            if (!argument.startsWith("-") || parts.length < 2) throw invalidArgument(argument);
            flags.put(parts[0], parts[1]);
        }
        StorageOptions options = new StorageOptions(
                number(flags, "needles", 10_000_000),
                number(flags, "rounds", 5),
                number(flags, "seconds", 2),
                number(flags, "writers", 64),
                number(flags, "volumes", 7),
                Duration.ofMillis(number(flags, "delay-ms", 2)),
                Path.of(take(flags, "dir", System.getProperty("java.io.tmpdir"))));
        if (!flags.isEmpty())
            throw invalidArgument("-" + flags.keySet().iterator().next());
        return options;
    }

    private static String take(Map<String, String> flags, String name, String defaultValue) {
        String text = flags.remove(name);
        return text == null ? defaultValue : text;
    }

    private static int number(Map<String, String> flags, String name, int defaultValue) {
        String text = take(flags, name, Integer.toString(defaultValue));
        try {
            return Integer.parseInt(text);
        } catch (NumberFormatException e) {
            throw new IllegalArgumentException("-" + name + " must be a number, got \"" + text + "\"", e);
        }
    }

    private static IllegalArgumentException invalidArgument(String argument) {
        return new IllegalArgumentException("invalid argument \"" + argument + "\"\n" + USAGE);
    }
}
