/**
 * Remote storage backends and their providers' client libraries. Each has a {@link dev.kelpfs.remote.StorageProvider},
 * which is discovered when a storage of that type is first used.
 */
@NullMarked
package dev.kelpfs.remote.clouds;

import org.jspecify.annotations.NullMarked;
