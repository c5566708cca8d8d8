/** {@code ./bench compare}: S3 as applications use it, on Kelp, MinIO and SeaweedFS. */
@NullMarked
package dev.kelpfs.benchmarks.compare;

import org.jspecify.annotations.NullMarked;
