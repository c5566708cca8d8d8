package dev.kelpfs.filerclient;

import dev.kelpfs.core.ServerAddress;
import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;

/** Sends Kelp-only requests, falling back to the standard request for other filers. Thread-safe. */
final class KelpExtensions {
    private final Set<ServerAddress> without = ConcurrentHashMap.newKeySet();

    /**
     * Calls a filer.
     *
     * @param extension the Kelp request
     * @param fallback the SeaweedFS request, for filers that do not support the Kelp one
     */
    <A> A ask(ServerAddress filer, Supplier<A> own, Supplier<A> usual) {
        if (!without.contains(filer)) {
            try {
                return own.get();
            } catch (StatusRuntimeException failed) {
                if (failed.getStatus().getCode() != Status.Code.UNIMPLEMENTED) throw failed;
                without.add(filer);
            }
        }
        return usual.get();
    }
}
