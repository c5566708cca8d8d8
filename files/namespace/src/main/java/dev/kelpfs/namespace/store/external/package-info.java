/**
 * Stores a filer's entries in an external database. {@link dev.kelpfs.namespace.store.external.ExternalStore}
 * implements the store contract on top of the few operations that every database supports
 * ({@link dev.kelpfs.filerstore.FilerStore}), using SeaweedFS's layout.
 */
@NullMarked
package dev.kelpfs.namespace.store.external;

import org.jspecify.annotations.NullMarked;
