package dev.kelpfs.storage.volume;

/** The result of a key lookup. */
public sealed interface FindResult {
    /** The record exists but has not been read yet. Close it once its bytes are copied or sent. */
    record Hit(FoundNeedle needle) implements FindResult, AutoCloseable {
        @Override
        public void close() {
            needle.close();
        }
    }

    /** The key was never stored, or was deleted and then purged by a vacuum. */
    record Missing() implements FindResult {
        static final Missing INSTANCE = new Missing();
    }

    /** The key was deleted. */
    record Deleted() implements FindResult {
        static final Deleted INSTANCE = new Deleted();
    }

    /** The volume was unmounted concurrently. */
    record Unmounted() implements FindResult {
        static final Unmounted INSTANCE = new Unmounted();
    }
}
