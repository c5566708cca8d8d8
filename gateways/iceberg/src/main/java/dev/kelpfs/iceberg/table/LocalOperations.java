package dev.kelpfs.iceberg.table;

import dev.kelpfs.tables.TableException;
import dev.kelpfs.tables.TableException.Reason;
import dev.kelpfs.tables.TableName;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.HashMap;
import java.util.Map;
import org.apache.iceberg.LocationProviders;
import org.apache.iceberg.TableMetadata;
import org.apache.iceberg.TableOperations;
import org.apache.iceberg.TableProperties;
import org.apache.iceberg.exceptions.CommitFailedException;
import org.apache.iceberg.exceptions.CommitStateUnknownException;
import org.apache.iceberg.exceptions.ValidationException;
import org.apache.iceberg.io.FileIO;
import org.apache.iceberg.io.LocationProvider;

/** Lets Iceberg's table API commit to a table from within the gateway. One thread at a time may refresh or commit. */
final class LocalOperations implements TableOperations {
    private final Tables tables;
    private final FileIO io;
    private volatile LoadedTable current;

    LocalOperations(Tables tables, FileIO io, LoadedTable table) {
        this.tables = tables;
        this.io = io;
        this.current = table;
    }

    @Override
    public TableMetadata current() {
        return current.metadata();
    }

    @Override
    public TableMetadata refresh() {
        TableName name = current.entry().id();
        try {
            LoadedTable latest = tables.loadPrivately(name);
            ValidationException.check(
                    LoadedTable.uuid(latest.metadata()).equals(LoadedTable.uuid(current())),
                    "%s is another table now",
                    name);
            current = latest;
            return latest.metadata();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    @Override
    @SuppressWarnings("ReferenceEquality") // Iceberg identifies a version by its object.
    public void commit(TableMetadata base, TableMetadata next) {
        if (base != current()) throw new CommitFailedException("The table has changed");
        try {
            tables.replace(current, next);
        } catch (TableException e) {
            throw e.reason() == Reason.CONFLICT ? new CommitFailedException(e, "%s", e.getMessage()) : e;
        } catch (IOException e) {
            throw new CommitStateUnknownException(e);
        }
    }

    @Override
    public FileIO io() {
        return io;
    }

    @Override
    public String metadataFileLocation(String name) {
        String directory = current()
                .property(TableProperties.WRITE_METADATA_LOCATION, current().location() + "/metadata");
        return directory.replaceFirst("/+$", "") + "/" + name;
    }

    @Override
    public LocationProvider locationProvider() {
        Map<String, String> properties = new HashMap<>(current().properties());
        // A client must not choose a class for the gateway to run.
        properties.remove(TableProperties.WRITE_LOCATION_PROVIDER_IMPL);
        return LocationProviders.locationsFor(current().location(), properties);
    }
}
