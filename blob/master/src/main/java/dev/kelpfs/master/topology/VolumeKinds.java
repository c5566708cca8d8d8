package dev.kelpfs.master.topology;

import dev.kelpfs.wire.master.VolumeInformationMessage;
import java.util.HashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** The kinds of all volumes, so that volumes of the same kind share one object. Guarded like {@link Topology}. */
final class VolumeKinds {
    /** With more different ones, some exist several times. */
    private static final int MAX_KNOWN = 10_000;

    private final Map<VolumeInformationMessage, VolumeKind> known = new HashMap<>();
    /** That of the volume before, which is mostly the same. */
    private @Nullable VolumeKind last;

    /** @throws IllegalArgumentException if the collection name of the report is invalid */
    VolumeKind of(VolumeInformationMessage volume) {
        VolumeKind before = last;
        if (before != null && before.isOf(volume)) return before;
        VolumeKind made = VolumeKind.of(volume);
        if (known.size() >= MAX_KNOWN) known.clear();
        VolumeKind kind = known.computeIfAbsent(made.report(), _ -> made);
        last = kind;
        return kind;
    }
}
