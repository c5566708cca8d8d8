package dev.kelpfs.master.topology;

import dev.kelpfs.wire.master.VolumeInformationMessage;
import java.util.HashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Interns {@link VolumeKind} instances, so that volumes of the same kind share one object. Guarded by the same lock as
 * {@link Topology}.
 */
final class VolumeKinds {
    /** Maximum size of the intern table. Beyond this limit, equal kinds may be stored more than once. */
    private static final int MAX_KNOWN = 10_000;

    private final Map<VolumeInformationMessage, VolumeKind> known = new HashMap<>();
    /** The most recently returned kind, cached because consecutive volumes usually share a kind. */
    private @Nullable VolumeKind last;

    /**
     * Returns the interned kind for a report.
     *
     * @throws IllegalArgumentException if the reported collection name is invalid
     */
    VolumeKind of(VolumeInformationMessage volume) {
        VolumeKind before = last;
        if (before != null && before.matches(volume)) return before;
        VolumeKind created = VolumeKind.of(volume);
        if (known.size() >= MAX_KNOWN) known.clear();
        VolumeKind kind = known.computeIfAbsent(created.report(), _ -> created);
        last = kind;
        return kind;
    }
}
