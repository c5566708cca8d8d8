package dev.kelpfs.storage.volume;

/** The result of trying to acquire a volume's rewrite lock. */
public sealed interface RewriteLockResult {
    /** The lock was acquired and is held until the rewrite is closed. */
    record Granted(VolumeRewrite rewrite) implements RewriteLockResult {}

    /** Another rewrite holds the lock. */
    record Held(RewriteOwner owner) implements RewriteLockResult {}

    /** The volume is unmounted or being unmounted. */
    record Unmounted() implements RewriteLockResult {}
}
