/** Commands for buckets and S3 gateway limits. Start at {@link dev.kelpfs.shell.s3.BucketCommands}. */
@NullMarked
package dev.kelpfs.shell.s3;

import org.jspecify.annotations.NullMarked;
