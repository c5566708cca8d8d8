/**
 * Bucket event notifications. {@link dev.kelpfs.s3.event.ObjectChanges} derives events from the filer's change log, so
 * none are lost and changes by non-S3 clients are included. {@link dev.kelpfs.s3.event.EventRule} routes events to
 * targets. This package does not deliver them.
 *
 * <p>Source: docs/protocol/s3.md, Events.
 */
@NullMarked
package dev.kelpfs.s3.event;

import org.jspecify.annotations.NullMarked;
