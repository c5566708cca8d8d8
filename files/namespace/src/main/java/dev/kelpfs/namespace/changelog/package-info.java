/**
 * The log of all changes. A change collects its steps and events in a
 * {@link dev.kelpfs.namespace.changelog.StoreTransaction} and commits it to the
 * {@link dev.kelpfs.namespace.changelog.ChangeLog}, which timestamps the events and writes both to the store
 * atomically. Subscribers read the events from the log.
 */
@NullMarked
package dev.kelpfs.namespace.changelog;

import org.jspecify.annotations.NullMarked;
