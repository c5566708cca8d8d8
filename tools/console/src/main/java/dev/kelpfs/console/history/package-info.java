/**
 * Metric history. {@link dev.kelpfs.console.history.Measurements} collects samples, and
 * {@link dev.kelpfs.console.history.History} stores them.
 */
@NullMarked
package dev.kelpfs.console.history;

import org.jspecify.annotations.NullMarked;
