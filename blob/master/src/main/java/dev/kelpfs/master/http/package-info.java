/**
 * The master's HTTP API: parses parameters, delegates to other packages and renders SeaweedFS-compatible JSON. Start at
 * {@link dev.kelpfs.master.http.MasterRoutes}. Source: docs/protocol/master.md, HTTP routes.
 */
@NullMarked
package dev.kelpfs.master.http;

import org.jspecify.annotations.NullMarked;
