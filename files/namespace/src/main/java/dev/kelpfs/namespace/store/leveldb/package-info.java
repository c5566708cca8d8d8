/**
 * Reads LevelDB databases, such as those of a SeaweedFS filer. RocksDB can no longer read their tables, and the Java
 * ports of LevelDB write to a database when they open it. Start at {@link dev.kelpfs.namespace.store.leveldb.LevelDb}.
 */
@NullMarked
package dev.kelpfs.namespace.store.leveldb;

import org.jspecify.annotations.NullMarked;
