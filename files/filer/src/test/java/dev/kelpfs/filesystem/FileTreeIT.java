package dev.kelpfs.filesystem;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

import dev.kelpfs.client.ClientOptions;
import dev.kelpfs.client.FileContent;
import dev.kelpfs.client.KelpClient;
import dev.kelpfs.core.FileId;
import dev.kelpfs.filer.FilerCluster;
import dev.kelpfs.filer.http.HttpSettings;
import dev.kelpfs.filerclient.FilerClient;
import dev.kelpfs.filerclient.FilerClientOptions;
import dev.kelpfs.filerclient.FilerException;
import dev.kelpfs.filesystem.local.LocalFileTree;
import dev.kelpfs.serving.Server;
import dev.kelpfs.testkit.TestDirectory;
import dev.kelpfs.wire.filer.Entry;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.Optional;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;

/** Runs the file tree contract against one filer, both in-process and over the network. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class FileTreeIT {
    private TestDirectory directory;
    private FilerCluster cluster;
    private Server filer;
    private FileTree local;
    private RemoteFileTree remote;
    private RemoteFileTree remoteStored;
    private KelpClient volumes;

    @BeforeAll
    void start() throws IOException {
        directory = TestDirectory.create("file-tree");
        cluster = FilerCluster.start(directory);
        filer = cluster.filer("names", config -> config.with(HttpSettings.CHUNK_BYTES, 1 << 20));
        local = new LocalFileTree(cluster.files());
        remote = RemoteFileTree.connect(FilerClientOptions.of(filer.address()), id -> "");
        remoteStored = RemoteFileTree.connectStored(FilerClientOptions.of(filer.address()), id -> "");
        volumes = KelpClient.connect(ClientOptions.of(cluster.master()));
        cluster.setRules(filer, FileTreeContract.RULES);
    }

    @AfterAll
    void stop() throws IOException {
        volumes.close();
        remote.close();
        remoteStored.close();
        cluster.close();
        directory.close();
    }

    /** Writes files the way {@code weed filer.copy} does. */
    @Test
    void wormRuleProtectsClientLibraryWrites() throws IOException {
        try (FilerClient client = FilerClient.connect(FilerClientOptions.of(filer.address()))) {
            store(client, "/fixed/copied", "first");
            assertThatExceptionOfType(FilerException.class)
                    .isThrownBy(() -> store(client, "/fixed/copied", "second"))
                    .satisfies(refused -> assertThat(refused.reason()).isEqualTo(FilerException.Reason.WRITE_ONCE));
        }
    }

    private static void store(FilerClient client, String path, String content) throws IOException {
        client.data()
                .store(
                        path,
                        new ByteArrayInputStream(content.getBytes(StandardCharsets.UTF_8)),
                        Entry.getDefaultInstance());
    }

    private boolean isStored(FileId id) throws IOException {
        Optional<FileContent> found = volumes.get(id);
        if (found.isPresent()) found.get().close();
        return found.isPresent();
    }

    @Nested
    class Local extends FileTreeContract {
        @Override
        FileTree files() {
            return local;
        }

        @Override
        FileTree stored() {
            return new LocalFileTree(cluster.files().stored());
        }

        @Override
        long dataSyncs() {
            return cluster.dataSyncs();
        }

        @Override
        boolean isStored(FileId id) throws IOException {
            return FileTreeIT.this.isStored(id);
        }

        @Override
        String name() {
            return "local";
        }
    }

    @Nested
    class Remote extends FileTreeContract {
        @Override
        FileTree files() {
            return remote;
        }

        @Override
        FileTree stored() {
            return remoteStored;
        }

        @Override
        long dataSyncs() {
            return cluster.dataSyncs();
        }

        @Override
        boolean isStored(FileId id) throws IOException {
            return FileTreeIT.this.isStored(id);
        }

        @Override
        String name() {
            return "remote";
        }
    }
}
