/**
 * The HTTP/1.1 server shared by all Kelp servers. It handles requests, responses, bodies, limits and timeouts, and does
 * no file I/O.
 *
 * <p>Start with {@link dev.kelpfs.http.HttpServer} (listening), {@link dev.kelpfs.http.Routes} (routing) and
 * {@link dev.kelpfs.http.Exchange} (a request and its response). Handlers run on the event loop and must not block;
 * {@link dev.kelpfs.http.EventLoopHandler#blocking} runs a blocking handler on a virtual thread.
 *
 * <p>Internally, {@code RequestDecoder} decodes one request at a time, {@code Connection} is the per-connection state
 * machine, confined to one event loop, and {@code ResponseHeadEncoder} writes heads. {@code BodyQueue} and
 * {@code StreamedResponse} move bodies between an event loop and a virtual thread with bounded buffering, and
 * {@code ClientIdleTimer} detects slow clients. Other servers may upgrade a connection from HTTP to short messages
 * ({@code MessageChannel}, {@code MessageServerChannel}). The public API exposes Netty types only for buffers, headers
 * and methods, and for the event loops shared with {@code dev.kelpfs.http.client}.
 *
 * <p>Source: docs/protocol/volume-server.md, HTTP routes, Common headers, Ranges, Uploading a file;
 * docs/protocol/master.md, HTTP conventions.
 */
@NullMarked
package dev.kelpfs.http;

import org.jspecify.annotations.NullMarked;
