/** Stores a filer's metadata in etcd, using SeaweedFS's layout. Source: docs/protocol/filer.md, Stored entries. */
@NullMarked
package dev.kelpfs.filerstore.etcd;

import org.jspecify.annotations.NullMarked;
