package dev.kelpfs.nio;

import dev.kelpfs.wire.filer.Entry;
import dev.kelpfs.wire.kelp.EntryModification;
import java.io.IOException;
import java.nio.file.attribute.FileTime;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/** A change to an entry's attributes. */
@FunctionalInterface
interface AttributeChange {
    void apply(Entry current, EntryModification.Builder change);

    /**
     * Returns the change of one attribute. The creation time is ignored, as on Unix.
     *
     * @throws IllegalArgumentException if the attribute cannot be set
     */
    static AttributeChange of(String name, Object value) throws IOException {
        return switch (name) {
            case "permissions" -> {
                int bits = KelpFileAttributes.mode((Set<?>) value);
                yield (current, change) ->
                        change.setFileMode((current.getAttributes().getFileMode() & ~0777) | bits);
            }
            case "lastModifiedTime" -> times((FileTime) value, null);
            case "lastAccessTime" -> times(null, (FileTime) value);
            case "creationTime" -> times(null, null);
            case "uid", "owner" -> {
                int id = Owner.idOf(value);
                yield (current, change) -> change.setUid(id);
            }
            case "gid", "group" -> {
                int id = Owner.idOf(value);
                yield (current, change) -> change.setGid(id);
            }
            default -> throw new IllegalArgumentException(name + " cannot be set");
        };
    }

    static AttributeChange times(@Nullable FileTime modified, @Nullable FileTime accessed) {
        return (current, change) -> {
            if (modified != null) change.setModifiedNs(modified.to(TimeUnit.NANOSECONDS));
            if (accessed != null) change.setAccessedNs(accessed.to(TimeUnit.NANOSECONDS));
        };
    }
}
