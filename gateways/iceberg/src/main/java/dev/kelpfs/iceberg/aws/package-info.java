/** The Amazon S3 Tables API. */
@NullMarked
package dev.kelpfs.iceberg.aws;

import org.jspecify.annotations.NullMarked;
