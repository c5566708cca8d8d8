/** Authenticates and authorizes catalog requests, and vends credentials for the files of tables. */
@NullMarked
package dev.kelpfs.iceberg.access;

import org.jspecify.annotations.NullMarked;
