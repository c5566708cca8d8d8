/** The {@code cluster.} commands, one per file. Source: docs/protocol/shell.md, Cluster commands. */
@NullMarked
package dev.kelpfs.shell.cluster;

import org.jspecify.annotations.NullMarked;
