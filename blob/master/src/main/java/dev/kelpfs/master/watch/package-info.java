/**
 * Streams that push volume locations to clients, and the list of filers and other members connected through them. Start
 * at {@link dev.kelpfs.master.watch.LocationSubscriptions}. Source: docs/protocol/master.md, Watching volume locations.
 */
@NullMarked
package dev.kelpfs.master.watch;

import org.jspecify.annotations.NullMarked;
