/**
 * The filer's HTTP interface: path-based access to files and directories for browsers, curl and applications. Start at
 * {@link dev.kelpfs.filer.http.FilerRoutes}, which defines the routes.
 *
 * <p>Handlers are thin and run on virtual threads: they parse the request, call the
 * {@link dev.kelpfs.namespace.Namespace}, and read or write chunks. {@code FilerErrors} maps namespace errors to HTTP
 * statuses.
 */
@NullMarked
package dev.kelpfs.filer.http;

import org.jspecify.annotations.NullMarked;
