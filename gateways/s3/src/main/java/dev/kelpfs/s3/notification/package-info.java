/**
 * Delivers bucket events to operator-defined targets. {@link dev.kelpfs.s3.notification.Deliveries} runs one delivery
 * per target, which tails the filer's change log and checkpoints its position in the filer so that another gateway can
 * take over. {@link dev.kelpfs.s3.notification.NotificationHandlers} manages the bucket rules.
 *
 * <p>Source: docs/protocol/s3.md, Events.
 */
@NullMarked
package dev.kelpfs.s3.notification;

import org.jspecify.annotations.NullMarked;
