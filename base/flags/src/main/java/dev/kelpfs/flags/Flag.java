package dev.kelpfs.flags;

import java.util.Locale;

/**
 * One flag of a command.
 *
 * @param name without dashes
 * @param defaultText the default value, as text
 * @param help description for usage texts
 */
public record Flag(String name, FlagType type, String defaultText, String help, FeatureStatus support, FlagSecrecy secrecy) {
    public Flag {
        try {
            type.check(defaultText);
        } catch (BadValueException wrong) {
            throw new IllegalArgumentException("default \"" + defaultText + "\" for -" + name + " is not a valid " + type, wrong);
        }
    }

    public Flag(String name, FlagType type, String defaultText, String help, FeatureStatus support) {
        this(name, type, defaultText, help, support, FlagSecrecy.UNDECIDED);
    }

    public static Flag text(String name, String defaultText, String help) {
        return new Flag(name, FlagType.TEXT, defaultText, help, new FeatureStatus.Works());
    }

    public static Flag toggle(String name, boolean on, String help) {
        return new Flag(name, FlagType.SWITCH, Boolean.toString(on), help, new FeatureStatus.Works());
    }

    public static Flag integer(String name, long value, String help) {
        return new Flag(name, FlagType.INTEGER, Long.toString(value), help, new FeatureStatus.Works());
    }

    public static Flag unsigned(String name, long value, String help) {
        return new Flag(name, FlagType.UNSIGNED, Long.toUnsignedString(value), help, new FeatureStatus.Works());
    }

    public static Flag decimal(String name, String value, String help) {
        return new Flag(name, FlagType.DECIMAL, value, help, new FeatureStatus.Works());
    }

    public static Flag duration(String name, String value, String help) {
        return new Flag(name, FlagType.DURATION, value, help, new FeatureStatus.Works());
    }

    /** The same flag, accepted without effect. @param what names the missing feature, as the end of "this release has no ..." */
    public Flag later(String what) {
        return new Flag(name, type, defaultText, help, new FeatureStatus.Later(what), secrecy);
    }

    /** The same flag, accepted without effect. @param why says what happens whatever its value is */
    public Flag unneeded(String why) {
        return new Flag(name, type, defaultText, help, new FeatureStatus.Unneeded(why), secrecy);
    }

    /**
     * The same flag for a feature that is missing: the program refuses to start if it is set.
     *
     * @param what names the feature, as the end of "this release has no ..."
     */
    public Flag refused(String what) {
        return new Flag(name, type, defaultText, help, new FeatureStatus.Refused(what), secrecy);
    }

    /** The same flag, whose value others must not see. */
    public Flag secret() {
        return new Flag(name, type, defaultText, help, support, FlagSecrecy.SECRET);
    }

    /** The same flag, whose value others may see, though its name sounds like a secret. */
    public Flag notSecret() {
        return new Flag(name, type, defaultText, help, support, FlagSecrecy.OPEN);
    }

    /** The same flag under another name; {@code server} renames the flags of its components. */
    public Flag named(String otherName) {
        return new Flag(otherName, type, defaultText, help, support, secrecy);
    }

    public Flag withDefault(String otherDefault) {
        return new Flag(name, type, otherDefault, help, support, secrecy);
    }

    /** Name of the flag's environment variable, without the prefix of global flags. */
    String variable() {
        return name.toUpperCase(Locale.ROOT).replace('.', '_').replace('-', '_');
    }

    boolean isSwitch() {
        return type == FlagType.SWITCH;
    }
}
