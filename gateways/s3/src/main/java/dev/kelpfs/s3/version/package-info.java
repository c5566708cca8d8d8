/**
 * Object versioning: version IDs, bucket states, and the directory that holds an object's versions. Free of side
 * effects. Start at {@link dev.kelpfs.s3.version.VersionFolder}.
 *
 * <p>Source: docs/protocol/s3.md, Versions on the filer.
 */
@NullMarked
package dev.kelpfs.s3.version;

import org.jspecify.annotations.NullMarked;
