/** Serves table buckets with Apache Iceberg. Start at {@link dev.kelpfs.iceberg.IcebergProvider}. */
@NullMarked
package dev.kelpfs.iceberg;

import org.jspecify.annotations.NullMarked;
