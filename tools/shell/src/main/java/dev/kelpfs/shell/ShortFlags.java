package dev.kelpfs.shell;

import dev.kelpfs.flags.Flag;
import dev.kelpfs.flags.FlagTable;
import dev.kelpfs.flags.FlagType;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;

/** Expands combined single-letter flags, as in {@code fs.rm -rf}. Has no side effects. */
final class ShortFlags {
    private ShortFlags() {}

    /**
     * Splits combined flags such as {@code -rf} into {@code -r -f}. Known multi-letter flags and positional arguments
     * are left unchanged.
     */
    static List<String> expand(List<String> arguments, FlagTable flags) {
        Set<String> known = flags.flags().stream().map(Flag::name).collect(Collectors.toSet());
        Set<String> switches = flags.flags().stream()
                .filter(flag -> flag.type() == FlagType.SWITCH)
                .map(Flag::name)
                .collect(Collectors.toSet());
        List<String> expand = new ArrayList<>();
        boolean inFlags = true;
        for (String argument : arguments) {
            inFlags &= argument.startsWith("-") && !argument.equals("--");
            String letters = argument.startsWith("-") ? argument.substring(1) : "";
            boolean isGroup = inFlags
                    && letters.length() > 1
                    && !known.contains(letters)
                    && letters.chars().allMatch(letter -> switches.contains(Character.toString(letter)));
            if (isGroup) letters.chars().forEach(letter -> expand.add("-" + (char) letter));
            else expand.add(argument);
        }
        return expand;
    }
}
