/**
 * Gateway metrics and the audit log. Start at {@link dev.kelpfs.s3.monitoring.RequestContext}.
 *
 * <p>Source: docs/protocol/s3.md, Audit log.
 */
@NullMarked
package dev.kelpfs.s3.monitoring;

import org.jspecify.annotations.NullMarked;
