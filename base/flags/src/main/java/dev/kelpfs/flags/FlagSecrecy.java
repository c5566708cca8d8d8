package dev.kelpfs.flags;

/** Controls whether a server exposes a flag's value to administrators. */
public enum FlagSecrecy {
    /** Not classified. The value is exposed; a test fails if the flag's name suggests a secret. */
    UNDECIDED,
    /** Exposed even though the name suggests a secret, because the value is only a file name or a number. */
    OPEN,
    /** Redacted: only the fact that it is set is exposed. */
    SECRET
}
