package dev.kelpfs.flags;

import dev.kelpfs.core.config.DurationText;
import java.util.List;
import java.util.Set;

/** Formats flag lists for help output: the name and type, followed by an indented description and default. */
public final class FlagUsage {
    private static final Set<String> EMPTY_DEFAULTS = Set.of("", "0", "false", "0s");
    private static final String INDENT = "\n    \t";

    private FlagUsage() {}

    /** Formats all flags in a table, sorted by name. */
    public static String of(FlagTable table) {
        StringBuilder text = new StringBuilder();
        for (Flag flag : table.flags()) append(text, flag);
        return text.toString();
    }

    /** Formats the named flags in the given order, skipping names that are not in the table. */
    public static String of(FlagTable table, List<String> names) {
        StringBuilder text = new StringBuilder();
        for (String name : names)
            table.flags().stream().filter(flag -> flag.name().equals(name)).forEach(flag -> append(text, flag));
        return text.toString();
    }

    /** Formats all flags except {@code -options}, as listed by {@code help}. */
    public static String withoutOptions(FlagTable table) {
        StringBuilder text = new StringBuilder();
        for (Flag flag : table.flags()) {
            if (!flag.name().equals(FlagTable.OPTIONS)) append(text, flag);
        }
        return text.toString();
    }

    private static void append(StringBuilder text, Flag flag) {
        text.append("  -").append(flag.name());
        if (!flag.isSwitch()) text.append(' ').append(flag.type().word());
        boolean fitsOneLine = flag.isSwitch() && flag.name().length() == 1;
        text.append(fitsOneLine ? "\t" : INDENT).append(flag.help().replace("\n", INDENT));
        if (!EMPTY_DEFAULTS.contains(flag.defaultText())) {
            text.append(" (default ").append(shownDefault(flag)).append(')');
        }
        switch (flag.support()) {
            case FeatureStatus.Supported _ -> {}
            case FeatureStatus.Ignored _ -> text.append(" [not supported yet]");
            case FeatureStatus.Unneeded _ -> text.append(" [no effect]");
            case FeatureStatus.Rejected _ -> text.append(" [not supported yet, rejected]");
        }
        text.append('\n');
    }

    private static String shownDefault(Flag flag) {
        return switch (flag.type()) {
            case TEXT -> QuotedText.of(flag.defaultText());
            case DURATION -> DurationText.of(DurationText.parse(flag.defaultText()));
            case SWITCH, INTEGER, UNSIGNED, DECIMAL -> flag.defaultText();
        };
    }
}
