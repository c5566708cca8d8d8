/**
 * Backs up a whole cluster to a directory and restores it into an empty cluster. Start at
 * {@link dev.kelpfs.admin.backup.SavedCluster}, which describes the directory layout.
 */
@NullMarked
package dev.kelpfs.cli.cluster;

import org.jspecify.annotations.NullMarked;
