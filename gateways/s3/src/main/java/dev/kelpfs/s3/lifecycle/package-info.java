/**
 * Bucket lifecycle rules, which delete objects and incomplete uploads after a number of days.
 * {@link dev.kelpfs.s3.lifecycle.LifecycleRun} applies them hourly.
 *
 * <p>Source: docs/protocol/s3.md, Lifecycle rules.
 */
@NullMarked
package dev.kelpfs.s3.lifecycle;

import org.jspecify.annotations.NullMarked;
