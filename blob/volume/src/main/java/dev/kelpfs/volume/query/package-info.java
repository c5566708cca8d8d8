/** Bulk file reads over gRPC; see {@link dev.kelpfs.volume.query.QueryService}. */
@NullMarked
package dev.kelpfs.volume.query;

import org.jspecify.annotations.NullMarked;
