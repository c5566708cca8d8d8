/**
 * Publishes filer changes to external systems. Start at {@link dev.kelpfs.sync.notify.Notifications}; each receiver
 * type is a {@link dev.kelpfs.sync.notify.NotificationQueue}.
 */
@NullMarked
package dev.kelpfs.sync.notify;

import org.jspecify.annotations.NullMarked;
