package dev.kelpfs.namespace.store.external;

import dev.kelpfs.core.ServerAddress;
import java.io.IOException;
import java.util.Optional;

/** Another filer uses the names in a database. It can be used as soon as that one has stopped. */
public final class DatabaseInUseException extends IOException {
    private static final long serialVersionUID = 1;

    private final transient Optional<ServerAddress> owner;

    /** @param database its kind and address */
    DatabaseInUseException(String database, Optional<ServerAddress> owner) {
        super("another filer is using the metadata store in " + database + ". Only one filer can use a database at a time; stop the other filer, or configure a separate" + " database for this one");
        this.owner = owner;
    }

    /** The other filer; empty if it does not say where it is. */
    public Optional<ServerAddress> owner() {
        return owner;
    }
}
