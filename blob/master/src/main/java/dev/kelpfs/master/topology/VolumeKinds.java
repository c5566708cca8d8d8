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
    /** Beyond this many distinct kinds, some are duplicated. */
    private static final int MAX_KNOWN = 10_000;

    private final Map<VolumeInformationMessage, VolumeKind> known = new HashMap<>();
    /** The previous volume's kind, which usually matches the next. */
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
