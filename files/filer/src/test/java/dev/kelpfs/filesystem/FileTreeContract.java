package dev.kelpfs.filesystem;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.protobuf.ByteString;
import dev.kelpfs.chunks.WriteSpec;
import dev.kelpfs.chunks.WrittenContent;
import dev.kelpfs.core.FileId;
import dev.kelpfs.entry.ChunkIds;
import dev.kelpfs.entry.EntryPath;
import dev.kelpfs.entry.NameRange;
import dev.kelpfs.filerclient.FilerException;
import dev.kelpfs.filerclient.FilerException.Reason;
import dev.kelpfs.fs.Changes;
import dev.kelpfs.testkit.Await;
import dev.kelpfs.wire.filer.Entry;
import dev.kelpfs.wire.filer.FileChunk;
import dev.kelpfs.wire.filer.FuseAttributes;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.concurrent.atomic.AtomicBoolean;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.junit.jupiter.api.Test;

/**
 * Contract tests for every file tree, whether its filer is local or remote. The filer under test must use chunks of at
 * most 1 MiB and the rules in {@link #RULES}.
 */
abstract class FileTreeContract {
    static final String RULES = """
            {"version": 1, "locations": [
              {"locationPrefix": "/fixed/", "worm": true},
              {"locationPrefix": "/synced/", "fsync": true},
              {"locationPrefix": "/closed/", "readOnly": true},
              {"locationPrefix": "/short/", "ttl": "1h"}]}""";

    abstract FileTree files();

    /** Returns the same tree as an S3 gateway sees it. */
    abstract FileTree stored();

    /** Returns the number of times that volume data has been synced to disk. */
    abstract long dataSyncs();

    /** Returns whether the cluster has this data and has not marked it as deleted. */
    abstract boolean isStored(FileId id) throws IOException;

    /** Returns the name of a directory that only this tree uses. */
    abstract String name();

    /** Otherwise WebDAV and SFTP would keep allowing what a new bucket policy denies. */
    @Test
    void bucketCacheIsClearedBeforeTheNextRequest() throws IOException {
        AtomicBoolean isCleared = new AtomicBoolean();
        files().addBucketCache(() -> isCleared.set(true));
        files().refreshCaches();
        isCleared.set(false);

        put(
                files().buckets().child("cached-" + name()),
                Entry.newBuilder().setIsDirectory(true).build());
        files().refreshCaches();

        assertThat(isCleared).isTrue();
    }

    @Test
    void wormRuleProtectsCompleteFile() throws IOException {
        EntryPath path = EntryPath.parse("/fixed/" + name());
        write(path, bytes(100));
        assertRejected(Reason.WRITE_ONCE, () -> write(path, bytes(50)));
        assertRejected(
                Reason.WRITE_ONCE,
                () -> files().change(List.of(path), changes -> {
                    changes.delete(path);
                    return path;
                }));
        assertThat(read(path)).isEqualTo(bytes(100));
    }

    /** Otherwise mounts, WebDAV and other gateways could delete objects that only certain S3 users may delete. */
    @Test
    void onlyAuthorizingGatewayDeletesLockedObject() throws IOException {
        EntryPath path = EntryPath.parse("/" + name() + "/locked");
        put(
                path,
                Entry.newBuilder()
                        .putExtended("Seaweed-X-Amz-Object-Lock-Mode", ByteString.copyFromUtf8("GOVERNANCE"))
                        .putExtended("Seaweed-X-Amz-Retention-Until-Date", ByteString.copyFromUtf8("99999999999"))
                        .build());
        Changes.Step<EntryPath> deletion = changes -> {
            changes.delete(path);
            return path;
        };
        assertRejected(Reason.WRITE_ONCE, () -> files().change(List.of(path), deletion));
        assertRejected(Reason.WRITE_ONCE, () -> files().changeObjects(List.of(path), deletion));
        stored().changeObjects(List.of(path), deletion);
        assertThat(files().find(path)).isEmpty();
    }

    /** The parts of an upload are deleted when it completes. */
    @Test
    void wormRuleSkipsIncompleteFile() throws IOException {
        EntryPath path = EntryPath.parse("/fixed/part-" + name());
        files().change(List.of(path), changes -> {
            changes.putUnfinished(path, entry(WrittenContent.EMPTY));
            return path;
        });
        files().change(List.of(path), changes -> {
            changes.delete(path);
            return path;
        });
        assertThat(files().find(path)).isEmpty();
    }

    @Test
    void fsyncRuleSyncsData() throws IOException {
        write(EntryPath.parse("/synced/first-" + name()), bytes(10));
        long before = dataSyncs();
        write(EntryPath.parse("/synced/" + name()), bytes(10));
        assertThat(dataSyncs()).isGreaterThan(before);
    }

    @Test
    void usesFilerChunkSize() throws IOException {
        EntryPath path = EntryPath.parse("/" + name() + "/large");
        write(path, bytes(2_500_000));
        assertThat(files().find(path).orElseThrow().getChunksList())
                .extracting(FileChunk::getSize)
                .containsExactly(1L << 20, 1L << 20, 402_848L);
        assertThat(read(path)).isEqualTo(bytes(2_500_000));
    }

    @Test
    void appliesPathTtl() throws IOException {
        EntryPath path = EntryPath.parse("/short/" + name());
        write(path, bytes(10));
        assertThat(files().find(path).orElseThrow().getAttributes().getTtlSec()).isBetween(3_500, 3_600);
    }

    @Test
    void rejectsWritesToReadOnlyPath() {
        assertThatThrownBy(() -> write(EntryPath.parse("/closed/" + name()), bytes(10)))
                .hasMessageContaining("read only");
    }

    /** Otherwise the data of a rejected file would leak. */
    @Test
    void deletesDataOfRejectedFile() throws Exception {
        EntryPath path = EntryPath.parse("/" + name() + "/directory/file");
        write(path, bytes(10));
        List<FileChunk> stored = new ArrayList<>();
        assertRejected(
                Reason.IS_DIRECTORY,
                () -> files().write(
                                path.parent(),
                                new ByteArrayInputStream(bytes(10)),
                                WriteSpec.of("", 10),
                                written -> {
                                    stored.addAll(written.chunks());
                                    return entry(written);
                                },
                                entry -> put(path.parent(), entry)));
        Await.until(
                "the data is deleted",
                Await.MAX_TIMEOUT,
                () -> !isStored(ChunkIds.of(stored.getFirst()).orElseThrow()));
    }

    @Test
    void failedStepChangesNothing() throws IOException {
        EntryPath path = EntryPath.parse("/" + name() + "/given-up");
        assertThatThrownBy(() -> files().change(List.of(path), changes -> {
                    changes.put(path, Entry.getDefaultInstance());
                    throw new IOException("step aborted");
                }))
                .hasMessageContaining("step aborted");
        assertThat(files().find(path)).isEmpty();
    }

    @Test
    void movesDirectoryWithContents() throws IOException {
        EntryPath from = EntryPath.parse("/" + name() + "/from");
        EntryPath to = EntryPath.parse("/" + name() + "/to");
        write(from.child("b"), bytes(10));
        write(from.child("a"), bytes(10));
        files().rename(from, to);
        List<String> names = new ArrayList<>();
        files().list(to, NameRange.ALL, entry -> names.add(entry.getName()));
        assertThat(names).containsExactly("a", "b");
        assertThat(files().find(from)).isEmpty();
    }

    private static void assertRejected(Reason reason, ThrowingCallable request) {
        assertThatExceptionOfType(FilerException.class)
                .isThrownBy(request)
                .satisfies(rejected ->
                        assertThat(rejected.reason()).as(rejected.getMessage()).isEqualTo(reason));
    }

    private EntryPath write(EntryPath path, byte[] content) throws IOException {
        return files().write(
                        path,
                        new ByteArrayInputStream(content),
                        WriteSpec.of("", content.length),
                        FileTreeContract::entry,
                        entry -> put(path, entry));
    }

    private EntryPath put(EntryPath path, Entry entry) throws IOException {
        return files().change(List.of(path), changes -> {
            changes.put(path, entry);
            return path;
        });
    }

    private static Entry entry(WrittenContent written) {
        long now = Instant.now().getEpochSecond();
        return Entry.newBuilder()
                .addAllChunks(written.chunks())
                .setAttributes(FuseAttributes.newBuilder()
                        .setFileMode(0640)
                        .setFileSize(written.bytes())
                        .setMd5(written.md5())
                        .setMtime(now)
                        .setCrtime(now))
                .build();
    }

    private byte[] read(EntryPath path) throws IOException {
        try (InputStream in = files().open(files().find(path).orElseThrow(), 0, size(path))) {
            return in.readAllBytes();
        }
    }

    private long size(EntryPath path) throws IOException {
        return files().find(path).orElseThrow().getAttributes().getFileSize();
    }

    private static byte[] bytes(int count) {
        byte[] content = new byte[count];
        new Random(count).nextBytes(content);
        return content;
    }
}
