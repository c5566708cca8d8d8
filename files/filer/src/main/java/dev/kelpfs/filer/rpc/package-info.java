/**
 * The filer's gRPC service. {@link dev.kelpfs.filer.rpc.FilerService} receives the calls, and one class per group of
 * calls delegates them to the namespace, the change log or the masters. {@link dev.kelpfs.filer.rpc.CallCompletion}
 * converts exceptions into statuses.
 */
@NullMarked
package dev.kelpfs.filer.rpc;

import org.jspecify.annotations.NullMarked;
