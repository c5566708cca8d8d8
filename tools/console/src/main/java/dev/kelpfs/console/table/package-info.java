/** The pages for Iceberg tables. Start at {@link dev.kelpfs.console.table.TablePages}. */
@NullMarked
package dev.kelpfs.console.table;

import org.jspecify.annotations.NullMarked;
