package dev.kelpfs.flags;

import dev.kelpfs.core.config.ConfigurationException;
import java.util.HashMap;
import java.util.Map;

/** The value of every setting in a {@link SettingTable}. Immutable. */
public final class Settings {
    private final SettingTable table;
    private final Map<Setting<?>, Object> values;

    Settings(SettingTable table, Map<Setting<?>, Object> values) {
        this.table = table;
        this.values = values;
    }

    /**
     * Returns a setting's value.
     *
     * @throws IllegalArgumentException if the setting is not in the table
     */
    @SuppressWarnings("unchecked") // Only with and read store values, each of its setting's type.
    public <T> T get(Setting<T> setting) {
        Object value = values.get(setting);
        if (value != null) return (T) value;
        table.requireMember(setting);
        return setting.defaultValue();
    }

    /**
     * Returns a copy with one value replaced. The value is not checked against the bounds of the setting's flag.
     *
     * @throws IllegalArgumentException if the setting is not in the table
     */
    public <T> Settings with(Setting<T> setting, T value) {
        table.requireMember(setting);
        Map<Setting<?>, Object> changed = new HashMap<>(values);
        changed.put(setting, value);
        return new Settings(table, changed);
    }

    /**
     * Returns a copy in which every setting that has flags or configuration keys comes from the source.
     *
     * @throws IllegalArgumentException if a flag is invalid; the message names it
     * @throws ConfigurationException if a configuration key or a file is invalid
     */
    public Settings read(SettingSource source) throws ConfigurationException {
        Map<Setting<?>, Object> changed = new HashMap<>(values);
        for (Setting<?> setting : table.readable()) changed.put(setting, setting.read(source));
        return new Settings(table, changed);
    }
}
