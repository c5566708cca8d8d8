/**
 * Read-only volume server status, as JSON and as an HTML page, plus health checks. Start at
 * {@link dev.kelpfs.volume.status.StatusRoutes}. Source: docs/protocol/volume-server.md, Status.
 */
@NullMarked
package dev.kelpfs.volume.status;

import org.jspecify.annotations.NullMarked;
