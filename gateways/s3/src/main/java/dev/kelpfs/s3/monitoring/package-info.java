/**
 * Gateway metrics, the audit log, and access logs, which record a bucket's requests as objects in another bucket. Start
 * at {@link dev.kelpfs.s3.monitoring.RequestContext} and {@link dev.kelpfs.s3.monitoring.AccessLogs}.
 *
 * <p>Source: docs/protocol/s3.md, Audit log; docs/protocol/s3.md, Bucket access logs.
 */
@NullMarked
package dev.kelpfs.s3.monitoring;

import org.jspecify.annotations.NullMarked;
