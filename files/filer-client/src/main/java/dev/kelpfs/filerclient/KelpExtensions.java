package dev.kelpfs.filerclient;

import dev.kelpfs.core.ServerAddress;
import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;

/** Sends Kelp-only requests, falling back to the standard request for other filers. Thread-safe. */
final class KelpExtensions {
    private final Set<ServerAddress> unsupported = ConcurrentHashMap.newKeySet();

    /**
     * Calls a filer.
     *
     * @param extension the Kelp request
     * @param fallback the SeaweedFS request, for filers that do not support the Kelp one
     */
    <A> A call(ServerAddress filer, Supplier<A> extension, Supplier<A> fallback) {
        if (!unsupported.contains(filer)) {
            try {
                return extension.get();
            } catch (StatusRuntimeException e) {
                if (e.getStatus().getCode() != Status.Code.UNIMPLEMENTED) throw e;
                unsupported.add(filer);
            }
        }
        return fallback.get();
    }
}
