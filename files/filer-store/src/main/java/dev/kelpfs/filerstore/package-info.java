/**
 * The interface between a filer and the database that stores its entries. To add a database, implement
 * {@link dev.kelpfs.filerstore.FilerStore} and {@link dev.kelpfs.filerstore.FilerStoreProvider}, and list the provider
 * class in the jar's {@code META-INF/services/dev.kelpfs.filerstore.FilerStoreProvider} file.
 *
 * <p>The filer handles everything else: it serializes entries, orders changes, and applies related changes atomically.
 */
@NullMarked
package dev.kelpfs.filerstore;

import org.jspecify.annotations.NullMarked;
