package dev.kelpfs.flags;

import dev.kelpfs.core.config.ConfigurationException;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * The typed key of one value in {@link Settings}, declared through a {@link SettingTable}. Its default is whatever an
 * empty command line produces, so code and flags cannot disagree about it. Thread-safe.
 *
 * @param <T> the type of the value, which must be immutable
 */
public final class Setting<T> {
    private static final int MAX_MEBIBYTES = 1 << 30;

    /** Computes a value from any number of flags and configuration keys. */
    @FunctionalInterface
    public interface Reader<T> {
        /**
         * Returns the value.
         *
         * @throws IllegalArgumentException if a flag is invalid; the message names it
         * @throws ConfigurationException if a configuration key or a file is invalid
         */
        T read(SettingSource source) throws ConfigurationException;
    }

    /** Computes a value from the named flag, and fails like a {@link Reader}. */
    @FunctionalInterface
    public interface Parser<T> {
        T parse(SettingSource source, String flag) throws ConfigurationException;
    }

    private final SettingTable table;
    private final Reader<T> reader;
    private volatile @Nullable T defaultValue;

    Setting(SettingTable table, Reader<T> reader) {
        this.table = table;
        this.reader = reader;
    }

    /** Returns a parser for an integer flag with inclusive bounds. */
    public static Parser<Integer> between(int min, int max) {
        return (source, flag) -> source.integer(flag, min, max);
    }

    /** Returns a parser that converts an integer flag in MiB to bytes. */
    public static Parser<Long> mebibytes(int min) {
        return (source, flag) -> (long) source.integer(flag, min, MAX_MEBIBYTES) << 20;
    }

    /** Returns a parser for a text flag; see {@link SettingSource#parse}. */
    public static <T> Parser<T> parsedBy(Function<String, T> parser) {
        return (source, flag) -> source.parse(flag, parser);
    }

    T read(SettingSource source) throws ConfigurationException {
        return reader.read(source);
    }

    /** Computed on first use, because a server started from the command line needs few defaults. */
    T defaultValue() {
        T value = defaultValue;
        if (value != null) return value;
        try {
            value = reader.read(SettingSource.defaults(table.flags()));
        } catch (ConfigurationException e) {
            throw new IllegalStateException("a setting has an invalid default", e);
        }
        defaultValue = value;
        return value;
    }
}
