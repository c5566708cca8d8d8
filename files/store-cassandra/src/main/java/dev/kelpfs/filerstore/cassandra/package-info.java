/** Stores a filer's metadata in Apache Cassandra, using either of SeaweedFS's two table layouts. */
@NullMarked
package dev.kelpfs.filerstore.cassandra;

import org.jspecify.annotations.NullMarked;
