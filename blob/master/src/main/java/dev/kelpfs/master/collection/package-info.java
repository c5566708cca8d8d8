/**
 * Deletes entire collections from all servers that hold their volumes. Start with
 * {@link dev.kelpfs.master.collection.CollectionRemover}. Source: docs/protocol/master.md, Managing volumes over HTTP,
 * gRPC interface.
 */
@NullMarked
package dev.kelpfs.master.collection;

import org.jspecify.annotations.NullMarked;
