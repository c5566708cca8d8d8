package dev.kelpfs.filerstore;

/** One row of a directory. The bytes are not copied and must not be modified. */
public record Row(String name, byte[] value) {}
