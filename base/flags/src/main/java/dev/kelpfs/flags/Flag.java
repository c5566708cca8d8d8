package dev.kelpfs.flags;

import java.util.Locale;

/**
 * A command-line flag.
 *
 * @param name the name, without dashes
 * @param defaultText the default value, as text
 * @param help the description shown in usage output
 */
public record Flag(
        String name, FlagType type, String defaultText, String help, FeatureStatus support, Secrecy secrecy) {
    /** Controls whether a server exposes a flag's value to administrators. */
    public enum Secrecy {
        /**
         * Not explicitly classified, so the value is exposed. A test fails if such a flag has a name that suggests a
         * secret.
         */
        UNDECIDED,
        /** Exposed even though the name suggests a secret, because the value is only a file name or a number. */
        OPEN,
        /** The value is redacted; administrators only see whether the flag is set. */
        SECRET
    }

    public Flag {
        try {
            type.check(defaultText);
        } catch (BadValueException e) {
            throw new IllegalArgumentException(
                    "default \"" + defaultText + "\" for -" + name + " is not a valid " + type, e);
        }
    }

    public Flag(String name, FlagType type, String defaultText, String help, FeatureStatus support) {
        this(name, type, defaultText, help, support, Secrecy.UNDECIDED);
    }

    public static Flag text(String name, String defaultText, String help) {
        return new Flag(name, FlagType.TEXT, defaultText, help, new FeatureStatus.Supported());
    }

    public static Flag toggle(String name, boolean on, String help) {
        return new Flag(name, FlagType.SWITCH, Boolean.toString(on), help, new FeatureStatus.Supported());
    }

    public static Flag integer(String name, long value, String help) {
        return new Flag(name, FlagType.INTEGER, Long.toString(value), help, new FeatureStatus.Supported());
    }

    public static Flag unsigned(String name, long value, String help) {
        return new Flag(name, FlagType.UNSIGNED, Long.toUnsignedString(value), help, new FeatureStatus.Supported());
    }

    public static Flag decimal(String name, String value, String help) {
        return new Flag(name, FlagType.DECIMAL, value, help, new FeatureStatus.Supported());
    }

    public static Flag duration(String name, String value, String help) {
        return new Flag(name, FlagType.DURATION, value, help, new FeatureStatus.Supported());
    }

    /**
     * Returns a copy of this flag that is accepted but not supported yet.
     *
     * @param what the missing feature, as a noun phrase for the startup message
     */
    public Flag ignored(String what) {
        return new Flag(name, type, defaultText, help, new FeatureStatus.Ignored(what), secrecy);
    }

    /**
     * Returns a copy of this flag that is accepted but has no effect.
     *
     * @param why describes what Kelp does regardless of the value
     */
    public Flag unneeded(String why) {
        return new Flag(name, type, defaultText, help, new FeatureStatus.Unneeded(why), secrecy);
    }

    /**
     * Returns a copy of this flag that prevents startup if set, because its feature is unsupported.
     *
     * @param what the missing feature, as a noun phrase for the error message
     */
    public Flag rejected(String what) {
        return new Flag(name, type, defaultText, help, new FeatureStatus.Rejected(what), secrecy);
    }

    /** Returns a copy whose value is redacted when displayed. */
    public Flag secret() {
        return new Flag(name, type, defaultText, help, support, Secrecy.SECRET);
    }

    /** Returns a copy whose value may be displayed even though its name suggests a secret. */
    public Flag notSecret() {
        return new Flag(name, type, defaultText, help, support, Secrecy.OPEN);
    }

    /** Returns a copy with a different name; {@code server} uses this to rename its components' flags. */
    public Flag named(String otherName) {
        return new Flag(otherName, type, defaultText, help, support, secrecy);
    }

    public Flag withDefault(String otherDefault) {
        return new Flag(name, type, otherDefault, help, support, secrecy);
    }

    /** Returns the name of the flag's environment variable, without the global flag prefix. */
    String variable() {
        return name.toUpperCase(Locale.ROOT).replace('.', '_').replace('-', '_');
    }

    boolean isSwitch() {
        return type == FlagType.SWITCH;
    }
}
