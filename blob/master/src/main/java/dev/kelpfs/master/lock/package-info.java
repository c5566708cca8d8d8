/**
 * Named locks that prevent concurrent administrative changes to the cluster. Start at
 * {@link dev.kelpfs.master.lock.AdminLocks}. Source: docs/protocol/master.md, Admin locks.
 */
@NullMarked
package dev.kelpfs.master.lock;

import org.jspecify.annotations.NullMarked;
