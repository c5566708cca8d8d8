package dev.kelpfs.shell.volume;

import dev.kelpfs.admin.CommandException;
import dev.kelpfs.core.VolumeId;
import java.util.List;
import java.util.TreeSet;

/** Parses volume ids in flags. Has no side effects. */
public final class VolumeIdFlags {
    private static final long MAX_ID = 0xffff_ffffL;

    private VolumeIdFlags() {}

    /**
     * Parses a comma-separated list into sorted, distinct ids. The result is empty only for empty input, which means
     * all volumes.
     */
    public static List<Long> list(String text) throws CommandException {
        TreeSet<Long> ids = new TreeSet<>();
        for (String item : text.split(",")) {
            if (!item.isBlank()) ids.add(parse(item.strip()));
        }
        if (ids.isEmpty() && !text.isEmpty())
            throw new CommandException("-volumeId contains no volume id, got \"" + text + "\"");
        return List.copyOf(ids);
    }

    public static long parse(String text) throws CommandException {
        try {
            VolumeId.parse(text);
            return checkRange(Long.parseUnsignedLong(text));
        } catch (IllegalArgumentException e) {
            throw new CommandException("-volumeId: " + e.getMessage());
        }
    }

    /**
     * Rejects ids that do not fit in 32 bits. Truncating them, as other parsers do, would silently select the wrong
     * volume.
     */
    static long checkRange(long id) throws CommandException {
        if (id < 1 || id > MAX_ID) {
            throw new CommandException(
                    "-volumeId must be between 1 and " + MAX_ID + ", got " + Long.toUnsignedString(id));
        }
        return id;
    }
}
