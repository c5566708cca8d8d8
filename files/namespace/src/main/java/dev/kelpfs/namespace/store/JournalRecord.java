package dev.kelpfs.namespace.store;

import com.google.protobuf.ByteString;

/**
 * A journal record.
 *
 * @param number its position in the journal; always positive
 */
public record JournalRecord(long number, ByteString bytes) {}
