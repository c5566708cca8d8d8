package dev.kelpfs.benchmarks.stores;

import java.sql.SQLException;

/** A raw database client that stores and finds entries with the simplest possible statements. Not thread-safe. */
interface RawDatabaseClient extends AutoCloseable {
    /** A stored row. */
    record EntryRow(String directory, String name, byte[] value) {}

    /** Inserts new rows atomically, in one round trip. */
    void insert(EntryRow... rows) throws Exception;

    /** Reads a value and returns its size. */
    int find(String directory, String name) throws Exception;

    /** Reads a page of names with their values, and returns how many were read. */
    int list(String directory, String from, int limit) throws Exception;

    @Override
    void close() throws SQLException;
}
