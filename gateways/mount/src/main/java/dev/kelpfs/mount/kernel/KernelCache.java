package dev.kelpfs.mount.kernel;

/**
 * Invalidates the kernel's caches. Thread-safe, but must not be called by a thread that is serving a request on the
 * same file or directory.
 */
public interface KernelCache {
    /** Invalidates a directory entry, whether positive or negative. */
    void invalidateEntry(long directory, String name);

    /** Invalidates a file's content and attributes, or a directory's listing. */
    void invalidateContent(long node);

    void invalidateAttributes(long node);
}
