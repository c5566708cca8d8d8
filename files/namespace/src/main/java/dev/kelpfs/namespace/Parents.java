package dev.kelpfs.namespace;

/** How missing parent directories are handled when an entry is written. */
public enum Parents {
    /** Created if missing. If a parent is a file, it becomes a directory and keeps its data. */
    CREATED,
    /** Created if missing. If a parent is a file, the change is rejected. */
    CREATED_UNLESS_FILE,
    /** The parent directory must exist. */
    REQUIRED,
    /** Created as {@linkplain dev.kelpfs.entry.ImpliedDirectory implied directories} if missing. */
    IMPLIED,
    /** Not checked, because the entry already exists. */
    IGNORED
}
