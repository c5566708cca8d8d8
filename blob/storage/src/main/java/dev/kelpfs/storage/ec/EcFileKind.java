package dev.kelpfs.storage.ec;

/** The metadata files of an erasure-coded volume, which every shard holder stores. */
public enum EcFileKind {
    INDEX,
    JOURNAL,
    INFO,
    CHECKSUMS
}
