package dev.kelpfs.cli.rules;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowable;

import dev.kelpfs.cli.rules.BucketKind.Feature;
import dev.kelpfs.entry.EntryMode;
import dev.kelpfs.entry.EntryPath;
import dev.kelpfs.entry.NewEntries;
import dev.kelpfs.fs.FilerFiles;
import dev.kelpfs.testkit.Await;
import dev.kelpfs.testkit.Seed;
import dev.kelpfs.testkit.TestDirectories;
import dev.kelpfs.testkit.TestDirectory;
import dev.kelpfs.wire.filer.Entry;
import dev.kelpfs.wire.filer.FuseAttributes;
import dev.kelpfs.wire.kelp.EntryModification;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.stream.Stream;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/**
 * Tests that every protocol obeys the bucket. Each {@link Change} is applied through each protocol in each {@link
 * BucketKind}, and the result is read through all protocols. It must have the effect that it has in S3, or be rejected
 * without any effect. The outcomes are published in {@code docs/bucket-matrix.md}.
 */
@ExtendWith(TestDirectories.class)
class BucketMatrixIT {
    /** Regex that selects the cells to run, such as {@code VERSIONED .* WebDAV}. */
    private static final String CELLS = System.getProperty("kelp.cells", ".*");

    private static final int PARALLEL_BUCKETS = 4;
    private static final byte[] OLD = new Seed(1).bytes(5000);
    private static final byte[] NEW = new Seed(2).bytes(7001);
    private static final Instant LONG_AGO = Instant.parse("2020-01-01T00:00:00Z");

    private static BucketCluster cluster;

    @BeforeAll
    static void start(TestDirectory directory) throws Exception {
        cluster = new BucketCluster(directory, 1);
    }

    @AfterAll
    static void stop() throws Exception {
        cluster.close();
    }

    /** A cell, which starts with an object at {@link #key} and none at {@link #target}. */
    private record MatrixCell(BucketKind kind, FileClient writer, Change change) {
        String directory() {
            return writer.name();
        }

        String key() {
            return directory() + "/" + change + "-old";
        }

        String target() {
            return directory() + "/" + change + "-new";
        }

        boolean mustFail() {
            return switch (change) {
                case CREATE, OVERWRITE -> kind.has(Feature.FULL_QUOTA);
                case APPEND, COPY -> kind.has(Feature.FULL_QUOTA) || kind.has(Feature.SSE_C);
                case TRUNCATE, RENAME, LINK, DELETE -> false;
            };
        }

        boolean mayFail() {
            boolean isS3Operation = change != Change.APPEND && change != Change.TRUNCATE && change != Change.LINK;
            // An open file can keep part of the old content, so opening it needs the key.
            boolean needsKey = kind.has(Feature.SSE_C) && change == Change.OVERWRITE;
            return mustFail() || needsKey || (!isS3Operation && kind != BucketKind.PLAIN);
        }

        @Override
        public String toString() {
            return kind + " " + change + " " + writer.name();
        }
    }

    @Test
    void everyProtocolObeysEveryFeature() throws Exception {
        MatrixPage page = new MatrixPage();
        List<String> violations = new ArrayList<>();
        // Platform threads, because a virtual thread that waits for the mount would block the threads that serve it.
        try (ExecutorService threads = Executors.newFixedThreadPool(PARALLEL_BUCKETS)) {
            List<Callable<List<String>>> buckets = new ArrayList<>();
            for (BucketKind kind : BucketKind.values()) buckets.add(() -> run(kind, page));
            for (Future<List<String>> bucket : threads.invokeAll(buckets)) violations.addAll(bucket.get());
        }
        violations.forEach(violation -> System.out.println("violation: " + violation));
        assertThat(violations).isEmpty();
        if (CELLS.equals(".*")) page.verify();
    }

    /** Runs the cells of one bucket and returns the violations. */
    private static List<String> run(BucketKind kind, MatrixPage page) throws Exception {
        List<String> violations = new ArrayList<>();
        List<MatrixCell> cells = new ArrayList<>();
        for (FileClient writer : cluster.clients()) {
            for (Change change : Change.values()) cells.add(new MatrixCell(kind, writer, change));
        }
        cells.removeIf(cell -> !cell.toString().matches(CELLS));
        if (cells.isEmpty()) return violations;
        ModelBucket bucket = new ModelBucket(cluster, kind, kind.bucket());
        bucket.store("read", OLD);
        List<String> directories =
                cells.stream().map(MatrixCell::directory).distinct().toList();
        for (MatrixCell cell : cells) bucket.store(cell.key(), OLD, cell.change() == Change.OVERWRITE);
        bucket.finishSetup();
        for (FileClient reader : cluster.clients()) page.add(kind, reader, readOutcome(reader, bucket.path("read")));
        for (MatrixCell cell : cells) check(violations, cell, () -> page.add(kind, cell.writer(), run(bucket, cell)));
        for (String directory : directories) {
            for (FileClient reader : readers()) check(violations, kind, () -> bucket.verifyListing(reader, directory));
        }
        check(violations, kind, () -> bucket.verifyEncrypted(""));
        violations.addAll(bucket.wrongEvents(cells.stream()
                .flatMap(cell -> Stream.of(cell.key(), cell.target()))
                .toList()));
        return violations;
    }

    private static void check(List<String> violations, Object subject, ThrowingCallable check) {
        Throwable failure = catchThrowable(check);
        if (failure != null) violations.add(subject + ": " + failure.toString().replaceAll("\\s+", " "));
    }

    private static String readOutcome(FileClient reader, String path) throws Exception {
        try {
            reader.read(path);
            return MatrixPage.WORKS;
        } catch (UnsupportedOperationException e) {
            return MatrixPage.NO_SUCH_REQUEST;
        } catch (RejectedException e) {
            return e.code();
        }
    }

    /** Runs a cell and returns its outcome. */
    private static String run(ModelBucket bucket, MatrixCell cell) throws Exception {
        String outcome = MatrixPage.WORKS;
        try {
            cell.change().apply(cell.writer(), bucket, cell.key(), cell.target(), NEW);
            assertThat(cell.mustFail()).as("must be rejected").isFalse();
            if (cell.kind().has(Feature.LIFECYCLE)) backdate(bucket, cell);
        } catch (UnsupportedOperationException e) {
            return MatrixPage.NO_SUCH_REQUEST;
        } catch (RejectedException e) {
            if (!cell.mayFail()) throw e;
            outcome = e.code();
            if (cell.writer() instanceof MountAdapter) awaitRelease(bucket, cell);
        }
        bucket.verifyVersions(cell.key());
        bucket.verifyVersions(cell.target());
        String changed = bucket.content(cell.target()).isPresent() ? cell.target() : cell.key();
        for (FileClient reader : readers()) bucket.verifyContent(reader, changed);
        return outcome;
    }

    /** Sets an old modification time, as {@code cp -p} does. That creates no version or event, and ages nothing. */
    private static void backdate(ModelBucket bucket, MatrixCell cell) throws Exception {
        if (cell.change() != Change.CREATE && cell.change() != Change.OVERWRITE) return;
        try {
            cell.writer()
                    .setModified(bucket.path(cell.change() == Change.CREATE ? cell.target() : cell.key()), LONG_AGO);
        } catch (UnsupportedOperationException e) {
            // The protocol cannot backdate a file.
        }
    }

    /** Waits until the mount has dropped rejected writes. It does so on the last release, which the kernel sends late. */
    private static void awaitRelease(ModelBucket bucket, MatrixCell cell) throws InterruptedException {
        Await.until(
                "the mount has dropped the rejected writes",
                Await.MAX_TIMEOUT,
                () -> catchThrowable(() -> bucket.verifyContent(cell.writer(), cell.key())) == null);
    }

    private static List<FileClient> readers() {
        return cluster.clients().stream()
                .filter(client -> !(client instanceof TusClient))
                .toList();
    }

    private static List<FileClient> fileProtocols() {
        return readers().stream()
                .filter(client -> !(client instanceof S3Adapter))
                .toList();
    }

    private static void assertFails(FileClient client, ThrowingCallable request) {
        assertThatThrownBy(request)
                .as(client.name())
                .isInstanceOfAny(RejectedException.class, UnsupportedOperationException.class);
    }

    @Test
    void nothingIsRenamedOrLinkedAcrossBucketBoundary() throws Exception {
        ModelBucket one = new ModelBucket(cluster, BucketKind.PLAIN, "crossing-one");
        ModelBucket two = new ModelBucket(cluster, BucketKind.PLAIN, "crossing-two");
        one.store("d/f", OLD);
        two.makeDirectory("d");
        fileProtocols().getFirst().write("/outside", OLD);
        for (FileClient client : fileProtocols()) {
            for (List<String> paths : List.of(
                    List.of(one.path("d/f"), two.path("d/f")),
                    List.of(one.path("d/f"), "/left"),
                    List.of("/outside", two.path("d/f")))) {
                assertFails(client, () -> client.link(paths.getFirst(), paths.getLast()));
                // WebDAV defines a move as a copy and a delete.
                if (!(client instanceof WebDavAdapter))
                    assertFails(client, () -> client.rename(paths.getFirst(), paths.getLast()));
            }
            one.verifyContent(client, "d/f");
            two.verifyListing(client, "d");
            if (client instanceof MountAdapter)
                assertThatThrownBy(() -> client.rename(one.path("d/f"), two.path("d/f")))
                        .hasMessageStartingWith("EXDEV");
        }
    }

    @Test
    void webDavMovesIntoAnotherBucketByCopying() throws Exception {
        ModelBucket from = new ModelBucket(cluster, BucketKind.SSE_S3, "moving-from");
        ModelBucket to = new ModelBucket(cluster, BucketKind.LOCKED, "moving-to");
        from.store("d/f", OLD);
        new FilerFiles(cluster.filer(), List.of())
                .modify(
                        EntryPath.parse(from.path("d/f")),
                        EntryModification.newBuilder().setFileMode(0600).setUid(7));
        cluster.webDav(AllProtocolsCluster.USER).rename(from.path("d"), to.path("d"));
        assertThat(cluster.s3().list(from.path(""))).isEmpty();
        cluster.s3().client().deleteBucket(request -> request.bucket("moving-from"));
        assertThat(cluster.s3().read(to.path("d/f"))).isEqualTo(OLD);
        assertThat(cluster.filer().fileView().find(to.path("d/f")).orElseThrow().getAttributes())
                .extracting(FuseAttributes::getFileMode, FuseAttributes::getUid)
                .containsExactly(0600, 7);
    }

    @Test
    void recursiveDeleteSparesOnlyTheObjectOfTheSameName() throws Exception {
        for (BucketKind kind : List.of(BucketKind.PLAIN, BucketKind.VERSIONED)) {
            ModelBucket bucket = new ModelBucket(cluster, kind, "tree-" + kind.bucket());
            for (String key : List.of("d", "d/a", "d/a/b")) bucket.store(key, OLD);
            cluster.webDav(AllProtocolsCluster.USER).delete(bucket.path("d"));
            for (String key : List.of("d/a", "d/a/b")) bucket.deleted(key);
            for (String key : List.of("d", "d/a", "d/a/b")) bucket.verifyVersions(key);
        }
    }

    @Test
    void removingDirectoryKeepsTheObjectOfTheSameName() throws Exception {
        for (BucketKind kind : List.of(BucketKind.PLAIN, BucketKind.VERSIONED)) {
            ModelBucket bucket = new ModelBucket(cluster, kind, "both-" + kind.bucket());
            for (FileClient client : fileProtocols()) {
                String key = client.name() + "/a";
                bucket.store(key, OLD);
                bucket.store(key + "/b", NEW);
                if (client instanceof HttpAdapter) {
                    // HTTP serves the object under this name, so that is what it deletes.
                    client.delete(bucket.path(key));
                    bucket.deleted(key);
                } else {
                    client.delete(bucket.path(key + "/b"));
                    bucket.deleted(key + "/b");
                    client.delete(bucket.path(key));
                    bucket.verifyContent(client, key);
                }
                for (String each : List.of(key, key + "/b")) bucket.verifyContent(cluster.s3(), each);
            }
        }
    }

    @Test
    void webDavCopiesSymbolicLinkAsLink() throws Exception {
        Entry.Builder link = NewEntries.of(EntryMode.SYMLINK | 0777, LONG_AGO);
        link.getAttributesBuilder().setSymlinkTarget("elsewhere");
        new FilerFiles(cluster.filer(), List.of()).create(EntryPath.parse("/link"), link.build());
        cluster.webDav(AllProtocolsCluster.USER).copy("/link", "/copied-link");
        FuseAttributes copy = cluster.filer().find("/copied-link").orElseThrow().getAttributes();
        assertThat(copy.getSymlinkTarget()).isEqualTo("elsewhere");
        assertThat(copy.getFileMode()).isEqualTo(EntryMode.SYMLINK | 0777);
    }

    @Test
    void storedLayoutIsInaccessible() throws Exception {
        ModelBucket bucket = new ModelBucket(cluster, BucketKind.VERSIONED, "layout");
        bucket.store("d/doc", OLD);
        bucket.store("d/doc", NEW);
        cluster.s3()
                .client()
                .createMultipartUpload(request -> request.bucket("layout").key("parts"));
        String versions = bucket.path("d/doc.versions");
        String version = versions + "/" + cluster.filer().list(versions).next().getName();
        for (FileClient client : fileProtocols()) {
            assertFails(client, () -> client.read(version));
            assertFails(client, () -> client.write(version, new byte[9]));
            assertFails(client, () -> client.rename(bucket.path("d/doc"), version));
            assertFails(client, () -> client.rename(versions, bucket.path("d/taken")));
            // Deleting a missing file succeeds in some protocols.
            catchThrowable(() -> client.delete(version));
            assertThat(client.list(bucket.path(""))).as(client.name()).containsOnlyKeys("d");
            bucket.verifyVersions("d/doc");
        }
    }

    @Test
    void permissionToListPrefixAppliesToItsDirectory() throws Exception {
        ModelBucket bucket = new ModelBucket(cluster, BucketKind.PLAIN, "homes");
        bucket.store("tom/f", OLD);
        bucket.store("anna/f", OLD);
        for (FileClient client : List.of(cluster.sftp(BucketCluster.TOM), cluster.webDav(BucketCluster.TOM))) {
            bucket.verifyListing(client, "tom");
            bucket.verifyContent(client, "tom/f");
            assertFails(client, () -> client.list(bucket.path("anna")));
        }
    }
}
