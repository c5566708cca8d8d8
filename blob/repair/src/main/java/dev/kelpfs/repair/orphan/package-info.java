/**
 * Finds unreferenced files on volume servers, and references to deleted files. The owner of the references, such as a
 * filer, populates {@link dev.kelpfs.repair.orphan.ReferencedFiles}; {@link dev.kelpfs.repair.orphan.OrphanSearch}
 * compares them with the volumes.
 */
@NullMarked
package dev.kelpfs.repair.orphan;

import org.jspecify.annotations.NullMarked;
