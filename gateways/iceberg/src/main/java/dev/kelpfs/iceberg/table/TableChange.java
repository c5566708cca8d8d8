package dev.kelpfs.iceberg.table;

import dev.kelpfs.tables.TableException;
import dev.kelpfs.tables.TableException.Reason;
import dev.kelpfs.tables.TableName;
import java.util.List;
import java.util.Objects;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.apache.iceberg.MetadataUpdate;
import org.apache.iceberg.RetryableValidationException;
import org.apache.iceberg.Snapshot;
import org.apache.iceberg.TableMetadata;
import org.apache.iceberg.UpdateRequirement;
import org.apache.iceberg.exceptions.CommitFailedException;
import org.apache.iceberg.view.ViewMetadata;

/** What a commit requires of one table or view, and how it changes it. */
public record TableChange(TableName name, List<UpdateRequirement> requirements, List<MetadataUpdate> updates) {
    private static final int MAX_FORMAT_VERSION = 3;

    /** Returns whether it creates the table. */
    public boolean isCreation() {
        return requirements.stream().anyMatch(UpdateRequirement.AssertTableDoesNotExist.class::isInstance);
    }

    /** Returns whether it leaves a trace by which {@link #isAppliedTo} recognizes it. */
    boolean isRecognizable() {
        return isCreation() || all(MetadataUpdate.AddSnapshot.class).findAny().isPresent();
    }

    /** Returns whether the table shows that this very change has been committed before. */
    boolean isAppliedTo(TableMetadata table) {
        List<Snapshot> snapshots = all(MetadataUpdate.AddSnapshot.class)
                .map(MetadataUpdate.AddSnapshot::snapshot)
                .toList();
        if (!snapshots.isEmpty()) return snapshots.stream().allMatch(snapshot -> References.has(table, snapshot));
        return isCreation()
                && all(MetadataUpdate.AssignUUID.class)
                        .anyMatch(update -> update.uuid().equals(table.uuid()));
    }

    /** Returns the changed metadata, which has no {@linkplain TableMetadata#changes changes} if it equals the base. */
    TableMetadata applyTo(TableMetadata base) {
        return checked(() -> {
            requirements.forEach(requirement -> requirement.validate(base));
            return build(TableMetadata.buildFrom(base));
        });
    }

    /**
     * Returns the metadata of the table that this change creates.
     *
     * @param location the table's location unless the change sets one
     */
    TableMetadata create(String location) {
        if (!requirements.stream().allMatch(UpdateRequirement.AssertTableDoesNotExist.class::isInstance))
            throw Reason.INVALID.failure("A commit that creates a table can have no other requirement");
        return checked(() -> {
            TableMetadata.Builder empty = all(MetadataUpdate.UpgradeFormatVersion.class)
                    .findFirst()
                    .map(update -> TableMetadata.buildFromEmpty(update.formatVersion()))
                    .orElseGet(TableMetadata::buildFromEmpty);
            return build(empty.setLocation(location));
        });
    }

    ViewMetadata applyTo(ViewMetadata base) {
        return checked(() -> {
            requirements.forEach(requirement -> requirement.validate(base));
            ViewMetadata.Builder builder = ViewMetadata.buildFrom(base);
            updates.forEach(update -> update.applyTo(builder));
            return builder.build();
        });
    }

    private TableMetadata build(TableMetadata.Builder builder) {
        updates.forEach(update -> update.applyTo(builder));
        return requireSupported(builder.build());
    }

    static TableMetadata requireSupported(TableMetadata table) {
        if (table.formatVersion() <= MAX_FORMAT_VERSION) return table;
        throw Reason.UNSUPPORTED.failure(
                "Expected format version 1 to " + MAX_FORMAT_VERSION + ", got " + table.formatVersion());
    }

    private <T> Stream<T> all(Class<T> type) {
        return updates.stream().filter(type::isInstance).map(type::cast);
    }

    /** Runs Iceberg's logic on a client's input. It does no I/O, so any failure is a rejection. */
    public static <T> T checked(Supplier<T> logic) {
        try {
            return logic.get();
        } catch (TableException e) {
            throw e;
        } catch (CommitFailedException e) {
            throw Reason.CONFLICT.failure(String.valueOf(e.getMessage()));
        } catch (RetryableValidationException e) {
            throw Reason.CONFLICT.failure("Validation failed, please retry: " + e.getMessage());
        } catch (RuntimeException e) {
            throw Reason.INVALID.failure(Objects.requireNonNullElse(e.getMessage(), e.toString()));
        }
    }
}
