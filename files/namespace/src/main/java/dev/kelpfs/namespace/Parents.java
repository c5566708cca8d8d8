package dev.kelpfs.namespace;

/** How missing parent directories are handled when an entry is written. */
public enum Parents {
    /** Missing parents are created. If a parent is a file, it is converted to a directory and keeps its data. */
    CREATED,
    /** Missing parents are created. If a parent is a file, the change is rejected. */
    CREATED_UNLESS_FILE,
    /** The parent directory must exist. */
    REQUIRED,
    /** Missing parents are created as {@linkplain dev.kelpfs.entry.ImpliedDirectory implied directories}. */
    IMPLIED,
    /** Parents are not checked, because the entry already exists. */
    IGNORED
}
