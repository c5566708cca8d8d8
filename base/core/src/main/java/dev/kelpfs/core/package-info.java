/**
 * Kelp's basic types: ids, addresses, replica placement, TTLs, clocks and configuration. Terms are defined in
 * docs/glossary.md.
 *
 * <p>All types are immutable values or pure functions, and none opens a file or socket. Start with {@link FileId}.
 * Parsing rules and text forms follow SeaweedFS (docs/protocol/disk-format.md, File ids, TTL; docs/protocol/master.md,
 * Server addresses), because its clients send them. Where SeaweedFS accepts invalid input, these types reject it with a
 * reason.
 *
 * <p>{@code equals} and {@code hashCode} are written by hand, even in records. Otherwise the JVM generates them on
 * first call, once per concurrent caller, which added about 50 ms to every server startup.
 *
 * <p>This module has no dependencies on other modules. It targets Java 17, which applications that embed the client may
 * be running.
 */
@NullMarked
package dev.kelpfs.core;

import org.jspecify.annotations.NullMarked;
