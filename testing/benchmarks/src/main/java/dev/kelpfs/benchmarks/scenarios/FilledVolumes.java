package dev.kelpfs.benchmarks.scenarios;

import dev.kelpfs.core.FileId;
import dev.kelpfs.core.NeedleKey;
import dev.kelpfs.core.Ticker;
import dev.kelpfs.core.VolumeId;
import dev.kelpfs.disk.real.RealDisk;
import dev.kelpfs.storage.volume.Volume;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/** Creates populated volumes without a server. */
final class FilledVolumes {
    private FilledVolumes() {}

    /**
     * Creates volumes, spreads files across them, and syncs them.
     *
     * @param content the content of every file
     * @return the ids of all files
     */
    static List<FileId> fill(Path directory, int volumes, int files, byte[] content, Ticker ticker) throws IOException {
        List<FileId> ids = new ArrayList<>(files);
        ByteBuffer data = ByteBuffer.allocateDirect(content.length).put(content).flip();
        try (OpenedStore store = OpenedStore.open(RealDisk.create(), directory, ticker)) {
            List<Volume> all = new ArrayList<>();
            for (int i = 1; i <= volumes; i++) all.add(store.create(i));
            for (int i = 0; i < files; i++) {
                OpenedStore.append(all.get(i % volumes), i + 1, data.duplicate());
                ids.add(new FileId(new VolumeId(1 + i % volumes), new NeedleKey(i + 1), OpenedStore.COOKIE));
            }
        }
        return ids;
    }
}
