package dev.kelpfs.flags;

/** Controls whether a server exposes a flag's value to administrators. */
public enum FlagSecrecy {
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
