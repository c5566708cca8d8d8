package dev.kelpfs.namespace.store.external;

import dev.kelpfs.core.ServerAddress;
import java.io.IOException;
import java.util.Optional;

/**
 * Thrown when another filer is using the metadata in a database. The database becomes available as soon as that filer
 * stops.
 */
public final class DatabaseInUseException extends IOException {
    private static final long serialVersionUID = 1;

    private final transient Optional<ServerAddress> owner;

    /**
     * Creates the exception.
     *
     * @param database the database type and address
     */
    DatabaseInUseException(String database, Optional<ServerAddress> owner) {
        super("another filer is using the metadata store in " + database
                + ". Only one filer can use a database at a time; stop the other filer, or configure a separate"
                + " database for this one");
        this.owner = owner;
    }

    /** Returns the other filer's address, or empty if it does not advertise one. */
    public Optional<ServerAddress> owner() {
        return owner;
    }
}
