package dev.kelpfs.filer.rpc;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import dev.kelpfs.core.EpochNanos;
import dev.kelpfs.entry.EntryPath;
import dev.kelpfs.wire.kelp.DirectoryVersionsRequest;
import dev.kelpfs.wire.kelp.DirectoryVersionsResponse;
import io.grpc.Status;
import io.grpc.StatusException;
import java.io.IOException;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.atomic.AtomicLong;

/** Counts the changes in the directories that remote gateways cache. Thread-safe. */
final class DirectoryVersions {
    private static final EntryPath SETTINGS = EntryPath.parse("/etc");
    private static final int MAX_DIRECTORIES = 64;

    private final FilerService.Parts filer;
    private final long startNanos;

    @GuardedBy("this")
    private final Map<EntryPath, AtomicLong> counters = new HashMap<>();

    DirectoryVersions(FilerService.Parts filer) {
        this.filer = filer;
        this.startNanos = EpochNanos.now(filer.clock());
    }

    DirectoryVersionsResponse read(DirectoryVersionsRequest request) throws IOException, StatusException {
        // Read from the store first: this fails if another filer may have acknowledged changes that this one lacks.
        filer.log().current(() -> filer.namespace().find(SETTINGS));
        String prefix = filer.self().get() + " " + startNanos + " ";
        DirectoryVersionsResponse.Builder response = DirectoryVersionsResponse.newBuilder();
        for (String directory : request.getDirectoriesList())
            response.addVersions(prefix + counter(EntryPath.parse(directory)).get());
        return response.build();
    }

    private synchronized AtomicLong counter(EntryPath directory) throws StatusException {
        AtomicLong known = counters.get(directory);
        if (known != null) return known;
        boolean isSupported = directory.isBelow(SETTINGS)
                || directory.equals(EntryPath.parse(filer.configuration().getDirBuckets()));
        if (!isSupported || counters.size() == MAX_DIRECTORIES) {
            throw Status.INVALID_ARGUMENT
                    .withDescription("cannot track " + directory + ": expected the buckets directory or a path below "
                            + SETTINGS + ", and at most " + MAX_DIRECTORIES + " in total")
                    .asException();
        }
        AtomicLong counter = new AtomicLong();
        filer.log().watch(directory, counter::incrementAndGet);
        counters.put(directory, counter);
        return counter;
    }
}
