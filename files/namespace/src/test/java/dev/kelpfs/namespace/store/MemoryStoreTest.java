package dev.kelpfs.namespace.store;

/** Runs the contract against the simplest store, which shows that it requires nothing specific to one kind of store. */
class MemoryStoreTest extends EntryStoreContract {
    private final EntryStore store = new MemoryStore();

    @Override
    protected EntryStore store() {
        return store;
    }
}
