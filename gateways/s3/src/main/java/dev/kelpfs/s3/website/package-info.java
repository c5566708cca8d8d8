/** Static websites: a bucket's website configuration, and the anonymous requests that it applies to. */
@NullMarked
package dev.kelpfs.s3.website;

import org.jspecify.annotations.NullMarked;
