package dev.kelpfs.flags;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * Declares the settings of one server. Each declaration holds a setting's flag, default, help text and validation:
 *
 * <pre>{@code
 * private static final SettingTable TABLE = new SettingTable();
 *
 * public static final Setting<Integer> PARALLEL_VACUUMS =
 *         TABLE.flag(Flag.integer("parallelVacuums", 1, "maximum number of concurrent vacuums"), between(1, 1000));
 * }</pre>
 *
 * <p>Declare settings only during class initialization; afterwards the table is thread-safe.
 */
public final class SettingTable {
    private final List<Flag> flags = new ArrayList<>();
    private final Set<Setting<?>> all = new HashSet<>();

    /** The settings that come from flags or configuration keys, in declaration order. */
    private final List<Setting<?>> readable = new ArrayList<>();

    /** Creates a table that starts with the settings of other tables. */
    public SettingTable(SettingTable... included) {
        for (SettingTable table : included) {
            flags.addAll(table.flags);
            all.addAll(table.all);
            readable.addAll(table.readable);
        }
    }

    /** Declares a setting that comes from one flag. */
    public <T> Setting<T> flag(Flag flag, Setting.Parser<T> parser) {
        return of(source -> parser.parse(source, flag.name()), flag);
    }

    /** Declares a setting that is computed from configuration keys and from the given flags. */
    public <T> Setting<T> of(Setting.Reader<T> reader, Flag... declared) {
        Setting<T> setting = add(reader);
        flags.addAll(List.of(declared));
        readable.add(setting);
        return setting;
    }

    /** Declares a setting that only code can change. */
    public <T> Setting<T> value(T defaultValue) {
        return add(_ -> defaultValue);
    }

    /** Declares a setting without a default, which code must supply before it is used. */
    public <T> Setting<T> required() {
        return add(_ -> {
            throw new IllegalStateException("a required setting has no value");
        });
    }

    /** Returns the flags of all settings. */
    public List<Flag> flags() {
        return List.copyOf(flags);
    }

    /** Returns the default value of every setting. */
    public Settings defaults() {
        return new Settings(this, Map.of());
    }

    List<Setting<?>> readable() {
        return readable;
    }

    void requireMember(Setting<?> setting) {
        if (!all.contains(setting)) throw new IllegalArgumentException("the setting belongs to another server");
    }

    private <T> Setting<T> add(Setting.Reader<T> reader) {
        Setting<T> setting = new Setting<>(this, reader);
        all.add(setting);
        return setting;
    }
}
