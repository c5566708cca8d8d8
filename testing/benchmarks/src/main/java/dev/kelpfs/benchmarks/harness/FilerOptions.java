package dev.kelpfs.benchmarks.harness;

import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;

/**
 * Command-line options for {@link FilerHarness}.
 *
 * @param parts benchmarks to run: a subset of {@link #ALL}
 * @param names number of entries in the store's large directory
 * @param renamed number of files in the renamed directory
 * @param mebibytes size of the large file
 */
record FilerOptions(HarnessOptions common, Set<String> parts, int names, int renamed, int mebibytes) {
    static final String SMALL = "small";
    static final String RENAME = "rename";
    static final String NAMES = "names";
    static final String LARGE = "large";
    static final Set<String> ALL = Set.of(SMALL, RENAME, NAMES, LARGE);

    private static final String USAGE =
            "usage: bench filer [-only=small,rename,names,large] [-names=1000000] [-renamed=100000] [-mib=1024]"
                    + " [-rounds=5] [-seconds=4] [-connections=64] [-load=wrk|own] [-dir=<parent of data directories>]";

    /**
     * Parses the command line.
     *
     * @throws IllegalArgumentException if an argument is invalid; the message gives the reason
     */
    static FilerOptions parse(String... arguments) {
        Set<String> parts = ALL;
        int names = 1_000_000;
        int renamed = 100_000;
        int mebibytes = 1024;
        List<String> common = new ArrayList<>();
        try {
            for (String argument : arguments) {
                String value = argument.substring(argument.indexOf('=') + 1);
                if (argument.startsWith("-only=")) parts = parts(value);
                else if (argument.startsWith("-names=")) names = number(argument, value, 2_000, 100_000_000);
                else if (argument.startsWith("-renamed=")) renamed = number(argument, value, 1, 1_000_000);
                else if (argument.startsWith("-mib=")) mebibytes = number(argument, value, 64, 16 << 10);
                else common.add(argument);
            }
            return new FilerOptions(
                    HarnessOptions.parse(common.toArray(String[]::new)), parts, names, renamed, mebibytes);
        } catch (IllegalArgumentException e) {
            throw new IllegalArgumentException(
                    String.valueOf(e.getMessage()).lines().findFirst().orElse("") + "\n" + USAGE, e);
        }
    }

    private static Set<String> parts(String text) {
        Set<String> parts = new TreeSet<>(List.of(text.split(",")));
        if (ALL.containsAll(parts)) return parts;
        throw new IllegalArgumentException("-only must be a subset of " + new TreeSet<>(ALL) + ", got " + text);
    }

    private static int number(String argument, String value, int min, int max) {
        if (value.matches("[0-9]{1,9}") && Integer.parseInt(value) >= min && Integer.parseInt(value) <= max) {
            return Integer.parseInt(value);
        }
        throw new IllegalArgumentException("expected a number between " + min + " and " + max + " in " + argument);
    }
}
