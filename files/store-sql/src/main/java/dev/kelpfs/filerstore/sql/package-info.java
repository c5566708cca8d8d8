/** Stores a filer's metadata in PostgreSQL, MySQL, MariaDB or SQLite, in a single table or one table per bucket. */
@NullMarked
package dev.kelpfs.filerstore.sql;

import org.jspecify.annotations.NullMarked;
