package dev.kelpfs.flags;

import dev.kelpfs.core.config.SpellingSuggestion;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/** The flags of one command, or the global flags, sorted by unique name. Immutable. */
public final class FlagTable {
    /** Name of the flag that specifies an options file. Available on server commands. */
    public static final String OPTIONS = "options";

    /** An empty table. */
    public static final FlagTable NONE = bare(List.of());

    private final Map<String, Flag> byName;
    private final String variablePrefix;

    private FlagTable(Map<String, Flag> byName, String variablePrefix) {
        this.byName = byName;
        this.variablePrefix = variablePrefix;
    }

    /** Creates a table of sub-command flags, whose environment variables have no prefix. */
    public static FlagTable of(Collection<Flag> flags) {
        return withPrefix(flags, "");
    }

    /** Creates a table of flags that precede the sub-command, whose environment variables start with {@code WEED_}. */
    public static FlagTable global(Collection<Flag> flags) {
        return withPrefix(flags, "WEED_");
    }

    /**
     * Creates a table for a command inside a running process, such as the shell, which reads neither an options file
     * nor the environment.
     */
    public static FlagTable bare(Collection<Flag> flags) {
        return table(flags, "");
    }

    private static FlagTable withPrefix(Collection<Flag> flags, String prefix) {
        List<Flag> all = new ArrayList<>(flags);
        all.add(Flag.text(OPTIONS, "", "file of flag values, one name=value per line"));
        return table(all, prefix);
    }

    private static FlagTable table(Collection<Flag> flags, String prefix) {
        Map<String, Flag> byName = new TreeMap<>();
        for (Flag flag : flags) {
            if (byName.put(flag.name(), flag) != null) {
                throw new IllegalArgumentException("-" + flag.name() + " is defined twice");
            }
        }
        return new FlagTable(byName, prefix);
    }

    FlagTable withDefaults(Map<String, String> texts) {
        Map<String, Flag> changed = new TreeMap<>(byName);
        texts.forEach((name, text) -> {
            if (changed.computeIfPresent(name, (same, flag) -> flag.withDefault(text)) == null) {
                throw new IllegalArgumentException("no flag -" + name + " in this table");
            }
        });
        return new FlagTable(changed, variablePrefix);
    }

    public Collection<Flag> flags() {
        return List.copyOf(byName.values());
    }

    Optional<Flag> find(String name) {
        return Optional.ofNullable(byName.get(name));
    }

    Optional<String> nearest(String name) {
        return SpellingSuggestion.of(name, byName.keySet());
    }

    /** Returns the name of a flag's environment variable. */
    public String variable(Flag flag) {
        return variablePrefix + flag.variable();
    }
}
