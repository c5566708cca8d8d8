package dev.kelpfs.entry;

import dev.kelpfs.core.Cookie;
import dev.kelpfs.core.FileId;
import dev.kelpfs.core.NeedleKey;
import dev.kelpfs.core.VolumeId;
import dev.kelpfs.wire.filer.Entry;
import dev.kelpfs.wire.filer.FileChunk;
import java.util.Optional;

/**
 * Converts between the two forms of a chunk id: the text {@code file_id} ({@code 3,01637037d6}) and the numeric
 * {@code fid}. The filer stores the numeric form; clients send either and expect both. Source: docs/protocol/filer.md,
 * Chunks.
 */
public final class ChunkIds {
    private ChunkIds() {}

    /**
     * Returns a chunk's id, preferring the text form if both are present. Returns empty if there is no id or the text
     * is invalid.
     */
    public static Optional<FileId> of(FileChunk chunk) {
        if (chunk.getFileId().isEmpty()) return chunk.hasFid() ? Optional.of(read(chunk.getFid())) : Optional.empty();
        try {
            return Optional.of(FileId.parse(chunk.getFileId()));
        } catch (IllegalArgumentException e) {
            return Optional.empty();
        }
    }

    /** Returns the entry with all chunk ids in numeric form. Invalid ids remain as text. */
    public static Entry toNumeric(Entry entry) {
        Entry.Builder changed = null;
        for (int i = 0; i < entry.getChunksCount(); i++) {
            FileChunk chunk = entry.getChunks(i);
            if (chunk.getFileId().isEmpty() && chunk.getSourceFileId().isEmpty()) continue;
            if (changed == null) changed = entry.toBuilder();
            changed.setChunks(i, toNumeric(chunk));
        }
        return changed == null ? entry : changed.build();
    }

    /** Returns the entry with all chunk ids in both forms. */
    public static Entry withText(Entry entry) {
        if (entry.getChunksCount() == 0) return entry;
        Entry.Builder changed = entry.toBuilder();
        for (int i = 0; i < entry.getChunksCount(); i++) changed.setChunks(i, withText(entry.getChunks(i)));
        return changed.build();
    }

    private static FileChunk toNumeric(FileChunk chunk) {
        FileChunk.Builder changed = chunk.toBuilder();
        parse(chunk.getFileId()).ifPresent(id -> changed.setFid(id).clearFileId());
        parse(chunk.getSourceFileId()).ifPresent(id -> changed.setSourceFid(id).clearSourceFileId());
        return changed.build();
    }

    private static FileChunk withText(FileChunk chunk) {
        FileChunk.Builder changed = chunk.toBuilder();
        if (chunk.hasFid()) changed.setFileId(read(chunk.getFid()).toString());
        if (chunk.hasSourceFid())
            changed.setSourceFileId(read(chunk.getSourceFid()).toString());
        return changed.build();
    }

    private static Optional<dev.kelpfs.wire.filer.FileId> parse(String text) {
        if (text.isEmpty()) return Optional.empty();
        try {
            return Optional.of(toWire(FileId.parse(text)));
        } catch (IllegalArgumentException e) {
            return Optional.empty();
        }
    }

    /** Converts an id to its numeric wire form. */
    public static dev.kelpfs.wire.filer.FileId toWire(FileId id) {
        return dev.kelpfs.wire.filer.FileId.newBuilder()
                .setVolumeId(id.volume().bits())
                .setFileKey(id.key().bits())
                .setCookie(id.cookie().bits())
                .build();
    }

    private static FileId read(dev.kelpfs.wire.filer.FileId id) {
        return new FileId(new VolumeId(id.getVolumeId()), new NeedleKey(id.getFileKey()), new Cookie(id.getCookie()));
    }
}
