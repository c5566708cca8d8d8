/** Rate limiting and cancellation for background work. Start at {@link dev.kelpfs.storage.throttle.ByteRateLimiter}. */
@NullMarked
package dev.kelpfs.storage.throttle;

import org.jspecify.annotations.NullMarked;
