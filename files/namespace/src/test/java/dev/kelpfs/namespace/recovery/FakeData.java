package dev.kelpfs.namespace.recovery;

import dev.kelpfs.core.Cookie;
import dev.kelpfs.core.FileId;
import dev.kelpfs.core.NeedleKey;
import dev.kelpfs.core.Ttl;
import dev.kelpfs.core.VolumeId;
import dev.kelpfs.entry.ChunkIds;
import dev.kelpfs.entry.EntryPath;
import dev.kelpfs.wire.filer.Entry;
import dev.kelpfs.wire.filer.FileChunk;
import dev.kelpfs.wire.kelp.DataDeletion;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** Volume servers in memory. Every chunk holds one character, so a file's content is a string. */
final class FakeData implements RecoveryData {
    static final VolumeId VOLUME = new VolumeId(1);

    final Map<FileId, Character> chunks = new HashMap<>();
    final Map<FileId, List<FileChunk>> manifests = new HashMap<>();

    /** The copies that no entry has referenced yet, which a filer deletes after a crash. */
    final Set<FileId> pending = new HashSet<>();

    /** Where new chunks are stored. */
    VolumeId volume = VOLUME;

    int copies;
    private long keys;

    FileChunk store(char content, long offset) {
        FileId id = nextId();
        chunks.put(id, content);
        return FileChunk.newBuilder()
                .setFid(ChunkIds.toWire(id))
                .setOffset(offset)
                .setSize(1)
                .setModifiedTsNs(keys)
                .setETag(String.valueOf(content))
                .build();
    }

    FileChunk manifest(List<FileChunk> listed) {
        FileId id = nextId();
        manifests.put(id, listed);
        return FileChunk.newBuilder()
                .setFid(ChunkIds.toWire(id))
                .setSize(listed.size())
                .setIsChunkManifest(true)
                .build();
    }

    private FileId nextId() {
        return new FileId(volume, new NeedleKey(++keys), new Cookie(1));
    }

    /** Returns the chunks that hold a file's content, in order. */
    List<FileChunk> plain(List<FileChunk> listed) throws IOException {
        return expand(listed).stream()
                .filter(chunk -> !chunk.getIsChunkManifest())
                .sorted(Comparator.comparingLong(FileChunk::getOffset))
                .toList();
    }

    String read(Entry file) throws IOException {
        StringBuilder content = new StringBuilder(file.getContent().toStringUtf8());
        for (FileChunk chunk : plain(file.getChunksList())) content.append(chunks.getOrDefault(id(chunk), '?'));
        return content.toString();
    }

    void delete(DataDeletion deletion) throws IOException {
        Set<FileId> kept = Set.copyOf(RestorePlan.ids(expand(deletion.getKeptList())));
        discard(expand(deletion.getChunksList()).stream()
                .filter(chunk -> !kept.contains(id(chunk)))
                .toList());
    }

    private static FileId id(FileChunk chunk) {
        return ChunkIds.of(chunk).orElseThrow();
    }

    @Override
    public boolean hasVolume(VolumeId volume) {
        return true;
    }

    @Override
    public boolean isStored(FileId chunk) {
        return chunks.containsKey(chunk) || manifests.containsKey(chunk);
    }

    @Override
    public List<FileChunk> expand(List<FileChunk> listed) throws IOException {
        List<FileChunk> all = new ArrayList<>(listed);
        for (FileChunk chunk : listed) {
            if (!chunk.getIsChunkManifest()) continue;
            if (!isStored(id(chunk))) throw new IOException("manifest " + id(chunk) + " is deleted");
            all.addAll(manifests.get(id(chunk)));
        }
        return all;
    }

    @Override
    public List<FileChunk> copy(EntryPath path, List<FileChunk> listed, Ttl ttl) throws IOException {
        List<FileChunk> copied = new ArrayList<>();
        for (FileChunk chunk : plain(listed)) {
            if (!isStored(id(chunk))) throw new IOException("chunk " + id(chunk) + " is deleted");
            copied.add(chunk.toBuilder()
                    .setFid(store(chunks.get(id(chunk)), 0).getFid())
                    .build());
            copies++;
        }
        pending.addAll(RestorePlan.ids(copied));
        return copied;
    }

    @Override
    public void discard(Collection<FileChunk> unneeded) {
        for (FileChunk chunk : unneeded) {
            chunks.remove(id(chunk));
            manifests.remove(id(chunk));
        }
    }
}
