/**
 * The filer: a hierarchical file system on top of the volume servers, served over gRPC and HTTP.
 *
 * <p>Start at {@link dev.kelpfs.filer.FilerServer}, which starts a filer. Its settings are in
 * {@link dev.kelpfs.filer.FilerConfig}. The packages, from the bottom up: {@code entry} (paths and entries),
 * {@code store} (entry storage), {@code changelog} (transactions and events), {@code rules} (per-path settings),
 * {@code namespace} (all operations on entries), {@code lock} (client locks), {@code data} (chunk deletion, manifests),
 * {@code subscription} (change log subscribers), {@code rpc} and {@code http} (the interfaces).
 *
 * <p>File data is stored on volume servers; the filer stores only the chunk ids.
 */
@NullMarked
package dev.kelpfs.filer;

import org.jspecify.annotations.NullMarked;
