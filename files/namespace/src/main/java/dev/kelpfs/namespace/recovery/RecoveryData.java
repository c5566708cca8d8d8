package dev.kelpfs.namespace.recovery;

import dev.kelpfs.core.FileId;
import dev.kelpfs.core.Ttl;
import dev.kelpfs.core.VolumeId;
import dev.kelpfs.entry.EntryPath;
import dev.kelpfs.wire.filer.FileChunk;
import java.io.IOException;
import java.util.Collection;
import java.util.List;

/** What recovery needs to know about the data on the volume servers. Thread-safe; calls block for a bounded time. */
public interface RecoveryData {
    /** Returns whether a volume still exists. It may have expired, or an operator may have deleted it. */
    boolean hasVolume(VolumeId volume) throws IOException;

    /** Returns whether a chunk is stored and not deleted. */
    boolean isStored(FileId chunk) throws IOException;

    /** Returns the chunks together with all that their manifests list. */
    List<FileChunk> expand(List<FileChunk> chunks) throws IOException;

    /** Copies chunks for a file at the given path, like {@link dev.kelpfs.namespace.StoredData#copy}. */
    List<FileChunk> copy(EntryPath path, List<FileChunk> chunks, Ttl ttl) throws IOException;

    /** Deletes copies that no entry references. */
    void discard(Collection<FileChunk> chunks);
}
