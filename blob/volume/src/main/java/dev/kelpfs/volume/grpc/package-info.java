/**
 * Support classes shared by the volume server's gRPC services: {@link dev.kelpfs.volume.grpc.CallResponses} converts
 * errors into statuses, and {@link dev.kelpfs.volume.grpc.LongTaskThreads} runs long disk operations.
 */
@NullMarked
package dev.kelpfs.volume.grpc;

import org.jspecify.annotations.NullMarked;
