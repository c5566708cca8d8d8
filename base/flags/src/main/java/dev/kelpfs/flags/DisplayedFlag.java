package dev.kelpfs.flags;

/**
 * A flag value that is safe to display.
 *
 * @param value the value, or {@code set} in place of a secret
 * @param defaultText the default value
 */
public record DisplayedFlag(String name, String value, String defaultText, FlagValues.Origin origin) {}
