/**
 * Bucket and object pages. {@link dev.kelpfs.console.bucket.UserStorage} calls the S3 gateway on behalf of the user.
 */
@NullMarked
package dev.kelpfs.console.bucket;

import org.jspecify.annotations.NullMarked;
