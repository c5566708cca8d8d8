/**
 * Change log subscriptions. {@link dev.kelpfs.namespace.subscription.Subscription} streams events to one subscriber
 * from its last position, and {@link dev.kelpfs.namespace.subscription.Subscribers} tracks the current subscribers.
 */
@NullMarked
package dev.kelpfs.namespace.subscription;

import org.jspecify.annotations.NullMarked;
