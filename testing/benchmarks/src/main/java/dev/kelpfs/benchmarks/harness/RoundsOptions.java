package dev.kelpfs.benchmarks.harness;

import java.nio.file.Path;

/**
 * Command-line options for benchmarks that take only a round count.
 *
 * @param weed path of the {@code weed} launcher under test
 */
public record RoundsOptions(Path weed, int rounds) {
    private static final int DEFAULT_ROUNDS = 5;

    /**
     * Parses the command line.
     *
     * @throws IllegalArgumentException if an argument is invalid; the message gives the reason and usage
     */
    public static RoundsOptions parse(String name, String... arguments) {
        Path weed = Path.of("./weed");
        int rounds = DEFAULT_ROUNDS;
        for (String argument : arguments) {
            if (argument.matches("-rounds=[1-9][0-9]?"))
                rounds = Integer.parseInt(argument.substring("-rounds=".length()));
            else if (argument.startsWith("-weed=")) weed = Path.of(argument.substring("-weed=".length()));
            else
                throw new IllegalArgumentException(
                        "invalid argument \"" + argument + "\"\nusage: bench " + name + " [-rounds=1 to 99]");
        }
        return new RoundsOptions(weed.toAbsolutePath().normalize(), rounds);
    }
}
