package dev.kelpfs.namespace.store.external;

import dev.kelpfs.core.ServerAddress;
import dev.kelpfs.core.Ticker;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.random.RandomGenerator;

/**
 * Identifies a filer that takes exclusive ownership of databases.
 *
 * @param address reported to other filers that try to open the same database ({@link DatabaseInUseException}); empty if
 *     this filer serves no clients
 * @param onFenced called with the reason if another filer takes over one of the databases, in which case this filer
 *     can no longer read or write and must be closed
 */
public record StoreOwner(
        Optional<ServerAddress> address, Ticker ticker, RandomGenerator random, Consumer<String> onFenced) {
    /** Creates an owner that serves no clients. */
    public StoreOwner(Ticker ticker, RandomGenerator random) {
        this(Optional.empty(), ticker, random, onFenced -> {});
    }
}
