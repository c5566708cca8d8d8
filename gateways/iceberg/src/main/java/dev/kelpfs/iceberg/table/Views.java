package dev.kelpfs.iceberg.table;

import dev.kelpfs.entry.TableAttributes.Reference;
import dev.kelpfs.tables.TableCatalog;
import dev.kelpfs.tables.TableEntry;
import dev.kelpfs.tables.TableException;
import dev.kelpfs.tables.TableKind;
import dev.kelpfs.tables.TableLocations;
import dev.kelpfs.tables.TableName;
import dev.kelpfs.tables.TablePointers.Attribution;
import dev.kelpfs.tables.TablePointers.Update;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import org.apache.iceberg.rest.requests.CreateViewRequest;
import org.apache.iceberg.view.ViewMetadata;
import org.apache.iceberg.view.ViewMetadataParser;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Creates, loads and changes Iceberg views, in the same way as {@link Tables}. Thread-safe. */
public final class Views {
    private static final Logger LOG = LoggerFactory.getLogger(Views.class);

    private final TableCatalog catalog;
    private final MetadataFiles files;

    public Views(TableCatalog catalog, MetadataFiles files) {
        this.catalog = catalog;
        this.files = files;
    }

    /** One version of a view. */
    public record LoadedView(TableEntry entry, ViewMetadata metadata) {}

    public LoadedView load(TableName name) throws IOException {
        TableEntry entry = catalog.require(name, TableKind.VIEW);
        return new LoadedView(entry, read(files, name, entry.metadataLocation()));
    }

    private static ViewMetadata read(MetadataFiles files, TableName name, String url) throws IOException {
        return files.read(name.bucket(), url, ViewMetadataParser::fromJson);
    }

    public LoadedView create(TableName name, CreateViewRequest request, Author author) throws IOException {
        return Conflicts.retry(() -> {
            catalog.requireAbsent(name, TableKind.VIEW);
            String generated = TableLocations.url(name.bucket(), catalog.newLocation(name));
            ViewMetadata view = TableChange.checked(() -> ViewMetadata.builder()
                    .setLocation(Objects.requireNonNullElse(request.location(), generated))
                    .setProperties(request.properties())
                    .setCurrentVersion(request.viewVersion(), request.schema())
                    .build());
            List<String> trusted = request.location() == null ? List.of(generated) : List.of();
            return () -> commit(name, Optional.empty(), trusted, view, author);
        });
    }

    /** Creates a view from an existing metadata file. */
    public LoadedView register(TableName name, String url, Author author) throws IOException {
        return Conflicts.retry(() -> {
            catalog.requireAbsent(name, TableKind.VIEW);
            catalog.pointers().requireUnused(name, List.of(TableLocations.requireDirectory(name.bucket(), url)));
            ViewMetadata view = read(files.as(author), name, url);
            return () -> commit(name, Optional.empty(), List.of(), view, author);
        });
    }

    public LoadedView commit(TableChange change, Author author) throws IOException {
        return Conflicts.retry(() -> {
            LoadedView base = load(change.name());
            ViewMetadata next = change.applyTo(base.metadata);
            if (next.changes().isEmpty()) return () -> base;
            return () -> commit(change.name(), Optional.of(base.entry), urls(base.metadata), next, author);
        });
    }

    private LoadedView commit(
            TableName name, Optional<TableEntry> base, List<String> trusted, ViewMetadata next, Author author)
            throws IOException {
        String bucket = name.bucket();
        Placement placement = Placement.of(bucket, base, trusted, urls(next));
        author.requireLocations(name, placement.chosen());
        catalog.pointers().requireUnused(name, placement.chosen());
        boolean isWritten = base.isEmpty() && next.metadataFileLocation() != null;
        Attribution attribution = new Attribution(
                next.uuid(),
                author.account(),
                base.map(TableEntry::isCreatedHere).orElse(!isWritten),
                Map.of());
        Reference mark = attribution.referenceAfter(base);
        byte[] json = ViewMetadataParser.toJson(next).getBytes(StandardCharsets.UTF_8);
        String url = isWritten
                ? next.metadataFileLocation()
                : TableLocations.url(
                        bucket, files.write(bucket, next.location(), next.properties(), mark.version() - 1, json));
        List<String> added = List.of(placement.requireKey(bucket, url));
        Update update =
                new Update(name, TableKind.VIEW, base, url, placement.all(), placement.chosen(), added, attribution);
        TableEntry entry;
        try {
            entry = catalog.pointers().commit(List.of(update)).getFirst();
        } catch (TableException e) {
            if (!isWritten) Commits.discard(catalog, update);
            throw e;
        }
        try {
            catalog.files(bucket)
                    .release(
                            base.flatMap(old -> placement.keyOf(bucket, old.metadataLocation())).stream()
                                    .toList(),
                            mark);
        } catch (IOException | RuntimeException e) {
            LOG.warn("cannot release the previous metadata file of {}: {}", name, e.toString());
        }
        return new LoadedView(entry, next);
    }

    private static List<String> urls(ViewMetadata view) {
        return Placement.urls(view.location(), view.properties());
    }
}
