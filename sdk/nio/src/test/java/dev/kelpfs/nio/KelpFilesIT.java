package dev.kelpfs.nio;

import static org.assertj.core.api.Assertions.assertThat;

import dev.kelpfs.cluster.ClusterControl;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicInteger;
import org.apache.lucene.document.Document;
import org.apache.lucene.document.Field;
import org.apache.lucene.document.StringField;
import org.apache.lucene.index.DirectoryReader;
import org.apache.lucene.index.IndexWriter;
import org.apache.lucene.index.IndexWriterConfig;
import org.apache.lucene.index.Term;
import org.apache.lucene.search.IndexSearcher;
import org.apache.lucene.search.TermQuery;
import org.apache.lucene.store.NIOFSDirectory;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Runs the contract against a bucket in a real cluster. */
class KelpFilesIT extends FilesContract {
    private static final ClusterControl SERVERS = new ClusterControl();
    private static Map<String, String> cluster = Map.of();
    private static final AtomicInteger TESTS = new AtomicInteger();

    @BeforeAll
    static void start(@TempDir Path data) {
        cluster = SERVERS.apply(List.of("start", data.toString(), "photos"));
    }

    @AfterAll
    static void stop() throws IOException {
        root().getFileSystem().close();
        SERVERS.apply(List.of("stop", cluster.get("cluster")));
    }

    private static Path root() {
        return Path.of(URI.create(cluster.get("files") + "/buckets/photos"));
    }

    /** Lucene exercises most file system features: locks, file and directory syncs, renames and random reads. */
    @Test
    void hostsLuceneIndex() throws IOException {
        Path index = directory();
        try (NIOFSDirectory directory = new NIOFSDirectory(index)) {
            try (IndexWriter writer = new IndexWriter(directory, new IndexWriterConfig())) {
                for (int i = 0; i < 100; i++) {
                    Document document = new Document();
                    document.add(new StringField("name", "photo" + i, Field.Store.YES));
                    writer.addDocument(document);
                }
                writer.commit();
                writer.deleteDocuments(new Term("name", "photo7"));
            }
            try (DirectoryReader reader = DirectoryReader.open(directory)) {
                IndexSearcher searcher = new IndexSearcher(reader);
                assertThat(reader.numDocs()).isEqualTo(99);
                assertThat(searcher.count(new TermQuery(new Term("name", "photo7"))))
                        .isZero();
                int found = searcher.search(new TermQuery(new Term("name", "photo42")), 1).scoreDocs[0].doc;
                assertThat(searcher.storedFields().document(found).get("name")).isEqualTo("photo42");
            }
        }
    }

    @Override
    Path directory() throws IOException {
        return Files.createDirectory(root().resolve("test" + TESTS.incrementAndGet()));
    }
}
