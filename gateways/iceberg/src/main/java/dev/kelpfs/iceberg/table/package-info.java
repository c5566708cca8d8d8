/** Tables and views in Iceberg's formats: metadata files, commits and maintenance. */
@NullMarked
package dev.kelpfs.iceberg.table;

import org.jspecify.annotations.NullMarked;
