package dev.kelpfs.storage.ec;

/** The files of an erasure-coded volume that every shard holder has. */
public enum EcFileKind {
    INDEX,
    JOURNAL,
    INFO,
    CHECKSUMS
}
