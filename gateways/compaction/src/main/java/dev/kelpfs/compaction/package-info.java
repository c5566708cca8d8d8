/** The optional plug-in that compacts Iceberg tables. Parquet needs Hadoop's client jars, which Kelp does not ship. */
@NullMarked
package dev.kelpfs.compaction;

import org.jspecify.annotations.NullMarked;
