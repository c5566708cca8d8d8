/**
 * Administrative gRPC calls to volume servers, with deadlines and readable errors. Start at
 * {@link dev.kelpfs.master.volumeserver.VolumeServerCalls}.
 */
@NullMarked
package dev.kelpfs.master.volumeserver;

import org.jspecify.annotations.NullMarked;
