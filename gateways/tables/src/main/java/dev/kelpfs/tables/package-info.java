/**
 * Table buckets as entries in the filer: namespaces, the pointers of tables and views, and their settings. Knows nothing
 * of Iceberg's file formats. Start at {@link dev.kelpfs.tables.TableCatalog}.
 */
@NullMarked
package dev.kelpfs.tables;

import org.jspecify.annotations.NullMarked;
