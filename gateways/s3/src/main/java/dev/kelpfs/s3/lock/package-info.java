/**
 * The headers and documents of Object Lock. Its rules are in {@link dev.kelpfs.filesystem.object.ObjectLock}.
 *
 * <p>Source: docs/protocol/s3.md, Object Lock.
 */
@NullMarked
package dev.kelpfs.s3.lock;

import org.jspecify.annotations.NullMarked;
