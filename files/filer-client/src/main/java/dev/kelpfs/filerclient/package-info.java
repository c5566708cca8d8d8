/**
 * The filer client library: accesses a filer's entries over gRPC and their data on the volume servers. Start at
 * {@link dev.kelpfs.filerclient.FilerClient}. Compiled for Java 17 because applications embed it.
 *
 * <p>Source: docs/protocol/filer.md, Single entries.
 */
@NullMarked
package dev.kelpfs.filerclient;

import org.jspecify.annotations.NullMarked;
