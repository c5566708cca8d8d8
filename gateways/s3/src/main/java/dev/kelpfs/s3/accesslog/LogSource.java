package dev.kelpfs.s3.accesslog;

import com.google.protobuf.ByteString;
import java.time.LocalDate;

/**
 * The grouping key for access log records; all records in a log object share it.
 *
 * @param bucket the bucket that was accessed
 * @param owner the ID of the account that owns the bucket
 * @param region the bucket's region
 * @param target the {@link LogTarget} document
 * @param day the UTC date of the requests
 */
record LogSource(String bucket, String owner, String region, ByteString target, LocalDate day) {}
