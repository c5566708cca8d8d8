package dev.kelpfs.iceberg.table;

import dev.kelpfs.core.BulkInputStream;
import dev.kelpfs.tables.TableException.Reason;
import java.io.IOException;
import java.io.InputStream;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import org.apache.avro.Schema;
import org.apache.avro.SchemaBuilder;
import org.apache.avro.file.DataFileStream;
import org.apache.avro.generic.GenericData;
import org.apache.avro.generic.GenericDatumReader;
import org.apache.avro.generic.GenericRecord;
import org.apache.iceberg.Snapshot;
import org.apache.iceberg.TableMetadata;
import org.jspecify.annotations.Nullable;

/**
 * Finds the files that table metadata references. It reads only the paths from manifests, with Avro's generic reader,
 * which unlike Iceberg's accepts the output of every engine and caches nothing in the snapshots. Thread-safe.
 *
 * <p>Source: https://iceberg.apache.org/spec/#manifests.
 *
 * @param isStrict whether a missing manifest is an error, rather than one that references nothing
 */
record References(MetadataFiles files, String bucket, boolean isStrict) {
    private static final int DELETED = 2;
    private static final Schema LIST_ENTRY = SchemaBuilder.record("manifest_file")
            .fields()
            .requiredString("manifest_path")
            .endRecord();
    private static final Schema MANIFEST_ENTRY = SchemaBuilder.record("manifest_entry")
            .fields()
            .requiredInt("status")
            .name("data_file")
            .type(SchemaBuilder.record("r2")
                    .fields()
                    .requiredString("file_path")
                    .endRecord())
            .noDefault()
            .endRecord();

    /** Receives the URLs of files. */
    @FunctionalInterface
    interface Visitor {
        void visit(String url) throws IOException;
    }

    /** Visits all files of a table, some of them more than once. A file is read before it is visited. */
    void all(TableMetadata table, Visitor visitor) throws IOException {
        ofSnapshots(table.snapshots(), visitor);
        for (String url : statistics(table)) visitor.visit(url);
        for (String url : metadataFiles(table)) visitor.visit(url);
    }

    void ofSnapshots(Collection<Snapshot> snapshots, Visitor visitor) throws IOException {
        Set<String> seen = new HashSet<>();
        for (Snapshot snapshot : snapshots) {
            for (String manifest : manifests(snapshot)) {
                if (seen.add(manifest)) ofManifest(manifest, visitor);
            }
            visitor.visit(snapshot.manifestListLocation());
        }
    }

    /** Returns the files that a snapshot has and its parent does not. */
    Set<String> added(Snapshot snapshot, @Nullable Snapshot parent) throws IOException {
        References lenient = new References(files, bucket, false);
        Set<String> inherited = parent == null ? Set.of() : lenient.manifests(parent);
        Set<String> manifests = manifests(snapshot);
        Set<String> added = new LinkedHashSet<>(List.of(snapshot.manifestListLocation()));
        for (String manifest : manifests) {
            if (!inherited.contains(manifest)) ofManifest(manifest, added::add);
        }
        for (String manifest : inherited) {
            if (!manifests.contains(manifest)) lenient.ofManifest(manifest, added::remove);
        }
        return added;
    }

    static @Nullable Snapshot parent(TableMetadata table, Snapshot snapshot) {
        return snapshot.parentId() == null ? null : table.snapshot(snapshot.parentId());
    }

    /** Rejects a snapshot that is its own ancestor. All its files would count as inherited, and escape their checks. */
    static void requireNoCycle(TableMetadata table) {
        // The snapshot from which each one was first reached.
        Map<Long, Long> origins = HashMap.newHashMap(table.snapshots().size());
        for (Snapshot start : table.snapshots()) {
            for (Snapshot each = start; each != null; each = parent(table, each)) {
                Long origin = origins.putIfAbsent(each.snapshotId(), start.snapshotId());
                if (origin == null) continue;
                if (origin != start.snapshotId()) break;
                throw Reason.INVALID.failure("Invalid snapshot " + each.snapshotId() + ": it is its own ancestor");
            }
        }
    }

    /** Returns the snapshots of one version that the other does not have. */
    static List<Snapshot> snapshotsOnlyIn(TableMetadata version, TableMetadata other) {
        return version.snapshots().stream()
                .filter(snapshot -> !has(other, snapshot))
                .toList();
    }

    static boolean has(TableMetadata table, Snapshot snapshot) {
        Snapshot found = table.snapshot(snapshot.snapshotId());
        return found != null && Objects.equals(found.manifestListLocation(), snapshot.manifestListLocation());
    }

    static Set<String> statistics(TableMetadata table) {
        Set<String> urls = new LinkedHashSet<>();
        table.statisticsFiles().forEach(file -> urls.add(file.path()));
        table.partitionStatisticsFiles().forEach(file -> urls.add(file.path()));
        return urls;
    }

    /** Returns the files in the metadata log, and the current one if it has been written. */
    static Set<String> metadataFiles(TableMetadata table) {
        Set<String> urls = new LinkedHashSet<>();
        table.previousFiles().forEach(entry -> urls.add(entry.file()));
        if (table.metadataFileLocation() != null) urls.add(table.metadataFileLocation());
        return urls;
    }

    private Set<String> manifests(Snapshot snapshot) throws IOException {
        if (snapshot.manifestListLocation() == null || snapshot.keyId() != null) {
            throw Reason.UNSUPPORTED.failure("Snapshot " + snapshot.snapshotId()
                    + " is not supported: it has no manifest list, or an encrypted one");
        }
        Set<String> manifests = new LinkedHashSet<>();
        read(
                snapshot.manifestListLocation(),
                LIST_ENTRY,
                entry -> Optional.of(entry.get("manifest_path")),
                manifests::add);
        return manifests;
    }

    private void ofManifest(String manifest, Visitor visitor) throws IOException {
        read(
                manifest,
                MANIFEST_ENTRY,
                entry -> entry.get("status").equals(DELETED)
                        ? Optional.empty()
                        : Optional.of(((GenericRecord) entry.get("data_file")).get("file_path")),
                visitor);
        visitor.visit(manifest);
    }

    private void read(String url, Schema fields, Function<GenericRecord, Optional<Object>> path, Visitor visitor)
            throws IOException {
        Optional<InputStream> stored = files.open(bucket, url);
        if (stored.isEmpty()) {
            if (isStrict) throw Reason.INVALID.failure("Manifest file " + url + " does not exist in bucket " + bucket);
            return;
        }
        // The fast reader compiles a plan for each schema, and every file brings its own.
        GenericData model = new GenericData().setFastReaderEnabled(false);
        try (FailureRecordingStream in = new FailureRecordingStream(stored.get())) {
            List<String> urls = new ArrayList<>();
            try (DataFileStream<GenericRecord> entries =
                    new DataFileStream<>(in, new GenericDatumReader<>(null, fields, model))) {
                for (GenericRecord entry : entries) path.apply(entry).ifPresent(found -> urls.add(found.toString()));
            } catch (IOException | RuntimeException e) {
                in.rethrow();
                throw Reason.INVALID.failure("Invalid manifest file " + url + ": " + e.getMessage());
            }
            in.rethrow();
            for (String found : urls) visitor.visit(found);
        }
    }

    /** Tells a failure of the store from a malformed file. Avro wraps both, and takes some for the end of the file. */
    private static final class FailureRecordingStream extends BulkInputStream {
        private final InputStream in;
        private @Nullable IOException failure;

        FailureRecordingStream(InputStream in) {
            this.in = in;
        }

        @Override
        public int read(byte[] to, int offset, int length) throws IOException {
            try {
                return in.read(to, offset, length);
            } catch (IOException e) {
                failure = e;
                throw e;
            }
        }

        void rethrow() throws IOException {
            if (failure != null) throw failure;
        }

        @Override
        public void close() throws IOException {
            in.close();
        }
    }
}
