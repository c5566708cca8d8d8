package dev.kelpfs.benchmarks.harness;

import java.nio.file.Path;
import java.util.Optional;

/**
 * Command-line options for the many-files benchmark.
 *
 * @param weed the launcher under test
 * @param files number of files on the larger server
 * @param directory parent of the data directories, on the disk under test; each file takes 72 bytes
 * @param cacheDirectory directory on the same disk in which files are cached for the next run; empty to regenerate them
 */
record ManyFilesOptions(Path weed, long files, Path directory, Optional<Path> cacheDirectory) {
    private static final long DEFAULT_FILES = 10_000_000;
    private static final long MIN_FILES = 1_000;
    private static final long MAX_FILES = 4_000_000_000L;

    /**
     * Parses the command line.
     *
     * @throws IllegalArgumentException if an argument is invalid; the message gives the reason and usage
     */
    static ManyFilesOptions parse(String... arguments) {
        Path weed = Path.of("./weed");
        long files = DEFAULT_FILES;
        Path directory = Path.of(System.getProperty("java.io.tmpdir"));
        Optional<Path> cacheDirectory = Optional.empty();
        for (String argument : arguments) {
            if (argument.matches("-files=[0-9]{1,10}")) files = Long.parseLong(argument.substring("-files=".length()));
            else if (argument.startsWith("-dir=")) directory = Path.of(argument.substring("-dir=".length()));
            else if (argument.startsWith("-keep="))
                cacheDirectory = Optional.of(Path.of(argument.substring("-keep=".length())));
            else if (argument.startsWith("-weed=")) weed = Path.of(argument.substring("-weed=".length()));
            else throw invalidArgument(argument);
        }
        if (files < MIN_FILES || files > MAX_FILES) throw invalidArgument("-files=" + files);
        return new ManyFilesOptions(weed.toAbsolutePath().normalize(), files, directory, cacheDirectory);
    }

    private static IllegalArgumentException invalidArgument(String argument) {
        return new IllegalArgumentException("invalid argument \"" + argument + "\"\nusage: bench files [-files="
                + MIN_FILES + " to " + MAX_FILES + ", default " + DEFAULT_FILES
                + "] [-dir=<parent of data directories>] [-keep=<directory for the next run>]");
    }
}
