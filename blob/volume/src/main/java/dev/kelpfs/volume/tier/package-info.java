/** Volumes whose data file is in an S3 bucket: reading, uploading, downloading, and deleting unused objects. */
@NullMarked
package dev.kelpfs.volume.tier;

import org.jspecify.annotations.NullMarked;
