/**
 * Entry storage. {@link dev.kelpfs.namespace.store.EntryStore} is the interface between the namespace and a store;
 * {@link dev.kelpfs.namespace.store.RocksDbStore} is the embedded store, which requires no installation.
 */
@NullMarked
package dev.kelpfs.namespace.store;

import org.jspecify.annotations.NullMarked;
