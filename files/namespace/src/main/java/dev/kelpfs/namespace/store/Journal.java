package dev.kelpfs.namespace.store;

/** The sequences of numbered records in a store. */
public enum Journal {
    /** Events, numbered by timestamp: {@link dev.kelpfs.wire.filer.SubscribeMetadataResponse}. */
    EVENTS,
    /** Unreferenced data awaiting deletion: {@link dev.kelpfs.wire.kelp.DataDeletion}. */
    DELETIONS,
    /** Renamed directories whose contents still need events: {@link dev.kelpfs.wire.kelp.DirectoryMove}. */
    MOVES,
    /** Chunks whose data may be stored but that no entry references yet: {@link dev.kelpfs.wire.kelp.DataDeletion}. */
    UPLOADS,
    /** What reverts the writes that may reference unsynced data. Empty in a store that is durable on apply. */
    UNDO,
    /** The keys of the clients' change receipts, numbered by the time when each was first written. */
    SESSIONS,
    /** Unreferenced data that is kept for restores and snapshots: {@link dev.kelpfs.wire.kelp.DataDeletion}. */
    HELD
}
