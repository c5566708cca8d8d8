package dev.kelpfs.benchmarks.harness;

import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;

/**
 * Command-line options for {@link MountHarness}.
 *
 * @param parts benchmarks to run: a subset of {@link #ALL}
 * @param mebibytes size of the large file, a multiple of 64
 * @param names number of entries that a mount has looked up when its memory is measured
 */
record MountOptions(RoundsOptions common, Set<String> parts, int mebibytes, int names) {
    static final String TREE = "tree";
    static final String SMALL = "small";
    static final String LARGE = "large";
    static final String NAMES = "names";
    static final Set<String> ALL = Set.of(TREE, SMALL, LARGE, NAMES);

    private static final int STEP = 64;
    private static final String USAGE =
            "usage: bench mount [-only=tree,small,large,names] [-mib=1024] [-names=1000000] [-rounds=1 to 99]";

    /**
     * Parses the command line.
     *
     * @throws IllegalArgumentException if an argument is invalid; the message gives the reason
     */
    static MountOptions parse(String... arguments) {
        Set<String> parts = ALL;
        int mebibytes = 1024;
        int names = 1_000_000;
        List<String> common = new ArrayList<>();
        for (String argument : arguments) {
            String value = argument.substring(argument.indexOf('=') + 1);
            Set<String> selected = new TreeSet<>(List.of(value.split(",")));
            if (argument.startsWith("-only=") && ALL.containsAll(selected)) parts = selected;
            else if (argument.matches("-mib=[1-9][0-9]{1,4}") && Integer.parseInt(value) % STEP == 0)
                mebibytes = Integer.parseInt(value);
            else if (argument.matches("-names=[1-9][0-9]{3,7}")) names = Integer.parseInt(value);
            else common.add(argument);
        }
        try {
            return new MountOptions(
                    RoundsOptions.parse("mount", common.toArray(String[]::new)), parts, mebibytes, names);
        } catch (IllegalArgumentException e) {
            throw new IllegalArgumentException(
                    String.valueOf(e.getMessage()).lines().findFirst().orElse("") + "\n" + USAGE, e);
        }
    }
}
