package dev.kelpfs.mount.data;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import dev.kelpfs.chunks.WriteSpec;
import dev.kelpfs.core.ServerAddress;
import dev.kelpfs.core.Ticker;
import dev.kelpfs.disk.memory.MemoryDisk;
import dev.kelpfs.filerclient.FilerClient;
import dev.kelpfs.filerclient.FilerClientOptions;
import dev.kelpfs.fs.BlockPool;
import dev.kelpfs.fs.FileLocks;
import dev.kelpfs.fs.OpenFile;
import dev.kelpfs.mount.filer.AttributeMapping;
import dev.kelpfs.mount.filer.ClusterFiles;
import dev.kelpfs.mount.filer.IdMap;
import dev.kelpfs.mount.tree.Inode;
import dev.kelpfs.mount.tree.InodeTable;
import dev.kelpfs.mount.tree.NodeLog;
import dev.kelpfs.wire.filer.Entry;
import dev.kelpfs.wire.filer.FuseAttributes;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Random;
import java.util.concurrent.FutureTask;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.ReentrantReadWriteLock;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Races the refresh that follows a lock with that of a late change event. The filer is never contacted. */
class OpenInodeTest {
    private final Ticker ticker = new AtomicLong()::incrementAndGet;
    private final Freshness freshness = new Freshness(ticker, 0);
    private final AttributeMapping attributes = new AttributeMapping(IdMap.parse(""), IdMap.parse(""));
    private final FilerClient filer =
            FilerClient.connect(FilerClientOptions.of(ServerAddress.parseList("localhost:1")));
    private Inode node;
    private OpenInode file;

    @BeforeEach
    void open() throws IOException {
        InstantSource clock = InstantSource.fixed(Instant.EPOCH);
        MemoryDisk disk = new MemoryDisk(clock, 1 << 20);
        InodeTable nodes = new InodeTable(
                "/", attributes.of(Entry.newBuilder().setIsDirectory(true).build()), 100);
        MountContext mount = new MountContext(
                new ClusterFiles(filer, 1),
                nodes,
                attributes,
                new ReentrantReadWriteLock(),
                clock,
                ticker,
                freshness,
                new FileLocks<>(filer, ticker, 1),
                NodeLog.create(disk, Path.of("/cache/nodes")),
                Runnable::run,
                new OpenFile.Settings(WriteSpec.of(WriteSpec.NOT_COMPRESSED, -1), 1, Runnable::run, clock),
                _ -> {});
        node = nodes.lookup(nodes.root(), "file", attributes.of(entry("first")));
        file = new OpenInode(
                mount,
                node,
                entry("first"),
                new BlockPool(1 << 20, 1, 1, bytes -> new BlockPool.Allocation(ByteBuffer.allocate(bytes), () -> {})),
                new AtomicLong(),
                new WriteSpool(disk, Path.of("/cache/spool"), mount.remote(), mount.writes(), new Random(1)));
    }

    @AfterEach
    void close() {
        filer.close();
    }

    @Test
    void lateEventDoesNotDiscardNewerContent() throws Exception {
        Freshness.Mark lock = freshness.mark();
        freshness.recordRemoteChange(node);
        refresh("newest", lock);

        assertThat(openSize()).isEqualTo("newest".length());
    }

    @Test
    void slowResponseDoesNotRevertNewerContent() throws Exception {
        Freshness.Mark event = freshness.mark();
        refresh("newest", freshness.mark());
        refresh("old", event);

        assertThat(node.attributes()).isEqualTo(attributes.of(entry("newest")));
        assertThat(openSize()).isEqualTo("newest".length());
    }

    @Test
    void responseDoesNotRevertLocalChange() throws Exception {
        Freshness.Mark event = freshness.mark();
        freshness.recordLocalChange(node);
        refresh("old", event);

        assertThat(openSize()).isEqualTo("first".length());
    }

    private static Entry entry(String content) {
        return Entry.newBuilder()
                .setName("file")
                .setAttributes(FuseAttributes.newBuilder().setInode(7).setFileSize(content.length()))
                .setContent(ByteString.copyFromUtf8(content))
                .build();
    }

    private void refresh(String content, Freshness.Mark mark) throws IOException {
        file.refresh(entry(content), attributes.of(entry(content)), mark);
    }

    /** Staging a change publishes the size of the open file. Only virtual threads may block. */
    private long openSize() throws Exception {
        FutureTask<Long> task = new FutureTask<>(() -> {
            file.change(_ -> {});
            return node.attributes().size();
        });
        Thread.startVirtualThread(task);
        return task.get();
    }
}
