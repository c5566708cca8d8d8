/**
 * Object Lock: versions that cannot be deleted before a given date or while under a legal hold. Contains only
 * side-effect-free rules and their documents. Start at {@link dev.kelpfs.s3.lock.ObjectLock}.
 *
 * <p>Source: docs/protocol/s3.md, Object Lock.
 */
@NullMarked
package dev.kelpfs.s3.lock;

import org.jspecify.annotations.NullMarked;
