/**
 * Client locks: named locks ({@link dev.kelpfs.namespace.lock.NamedLocks}), which survive a restart, and file range
 * locks ({@link dev.kelpfs.namespace.lock.FileLocks}), which mount clients reclaim after a restart. Locks are advisory
 * and only avoid conflicts; consistency is enforced by write conditions.
 */
@NullMarked
package dev.kelpfs.namespace.lock;

import org.jspecify.annotations.NullMarked;
