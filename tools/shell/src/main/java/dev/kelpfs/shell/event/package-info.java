/** Cluster events and the audit trail. Start at {@link dev.kelpfs.shell.event.Event}. */
@NullMarked
package dev.kelpfs.shell.event;

import org.jspecify.annotations.NullMarked;
