package dev.kelpfs.filerstore;

/** Identifies a row. */
public record RowName(String directory, String name) {}
