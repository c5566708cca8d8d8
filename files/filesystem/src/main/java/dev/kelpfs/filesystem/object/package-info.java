/**
 * How objects, their versions and their Object Lock state are stored as entries. The S3 gateway and the filer share these rules. Start at {@link dev.kelpfs.filesystem.object.ObjectVersions}.
 *
 * <p>Source: docs/protocol/s3.md, Objects on the filer.
 */
@NullMarked
package dev.kelpfs.filesystem.object;

import org.jspecify.annotations.NullMarked;
