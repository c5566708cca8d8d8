/**
 * The event log. {@link dev.kelpfs.console.event.EventLog} stores events in the filer, where all consoles can read
 * them.
 */
@NullMarked
package dev.kelpfs.console.event;

import org.jspecify.annotations.NullMarked;
