/**
 * Stores a filer's metadata in Redis or Valkey: a single server, a master discovered through sentinels, or a cluster.
 */
@NullMarked
package dev.kelpfs.filerstore.redis;

import org.jspecify.annotations.NullMarked;
