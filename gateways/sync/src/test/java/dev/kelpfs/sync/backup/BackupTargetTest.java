package dev.kelpfs.sync.backup;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import dev.kelpfs.core.ByteRate;
import dev.kelpfs.core.ServerAddress;
import dev.kelpfs.core.Ticker;
import dev.kelpfs.filerclient.FilerClient;
import dev.kelpfs.filerclient.FilerClientOptions;
import dev.kelpfs.remote.RemoteStorage.Content;
import dev.kelpfs.sync.follow.Change;
import dev.kelpfs.sync.follow.Change.Located;
import dev.kelpfs.sync.follow.Scope;
import dev.kelpfs.wire.filer.Entry;
import dev.kelpfs.wire.filer.FuseAttributes;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

class BackupTargetTest {
    /** A sink that has files but no directories, like a bucket. */
    private static final class FilesOnly implements Sink {
        private final Set<String> paths = new TreeSet<>();

        @Override
        public String name() {
            return "files";
        }

        @Override
        public String directory() {
            return "/";
        }

        @Override
        public boolean has(String path, Entry entry) {
            return paths.contains(path);
        }

        @Override
        public void put(String path, Entry entry, Content content) {
            paths.add(path);
        }

        @Override
        public void createDirectory(String path, Entry entry) {
            // Directories are implicit in the paths.
        }

        @Override
        public void delete(String path, boolean isDirectory) {
            if (!isDirectory) paths.remove(path);
        }

        @Override
        public boolean isOutage(IOException failure) {
            return false;
        }

        @Override
        public void close() {
            // Nothing to close.
        }
    }

    private final FilerClient unusedFiler =
            FilerClient.connect(FilerClientOptions.of(ServerAddress.parse("localhost:1")));
    private final FilesOnly sink = new FilesOnly();
    private final BackupTarget target = new BackupTarget(
            unusedFiler,
            new Scope("/", List.of(), "/buckets"),
            new SinkPaths(path -> false, Optional.empty()),
            sink,
            true,
            new ByteRate(0, Ticker.system()),
            0);

    @AfterEach
    void close() {
        unusedFiler.close();
    }

    @Test
    void doesNotCopyBucketSettingsAsFile() throws IOException {
        Entry bucket = Entry.newBuilder()
                .setName("photos")
                .setIsDirectory(true)
                .setContent(ByteString.copyFromUtf8("tags"))
                .build();
        target.copy(new Located("/buckets/photos", bucket));
        assertThat(sink.paths).isEmpty();
    }

    @Test
    void tracksEntryThatIsBothFileAndDirectory() throws IOException {
        Located both = new Located(
                "/a",
                Entry.newBuilder()
                        .setName("a")
                        .setIsDirectory(true)
                        .setContent(ByteString.copyFromUtf8("bytes"))
                        .setAttributes(FuseAttributes.newBuilder().setFileSize(5))
                        .build());
        target.apply(new Change(1, Optional.empty(), Optional.of(both), List.of()));
        assertThat(sink.paths).containsExactly("a");
        target.apply(new Change(2, Optional.of(both), Optional.empty(), List.of()));
        assertThat(sink.paths).isEmpty();

        Located directory = new Located(
                "/a", Entry.newBuilder().setName("a").setIsDirectory(true).build());
        target.apply(new Change(3, Optional.of(directory), Optional.of(both), List.of()));
        assertThat(sink.paths).containsExactly("a");
        target.apply(new Change(4, Optional.of(both), Optional.of(directory), List.of()));
        assertThat(sink.paths).as("its children are kept").isEmpty();
    }
}
