/**
 * Manages file data stored on volume servers: {@link dev.kelpfs.filesystem.data.DataDeletions} deletes unreferenced
 * data, and {@link dev.kelpfs.filesystem.data.ManifestWriter} keeps chunk lists short.
 */
@NullMarked
package dev.kelpfs.filesystem.data;

import org.jspecify.annotations.NullMarked;
