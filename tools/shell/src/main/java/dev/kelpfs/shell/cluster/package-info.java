/** The {@code cluster.} and {@code collection.} commands. Source: docs/protocol/shell.md, Cluster commands. */
@NullMarked
package dev.kelpfs.shell.cluster;

import org.jspecify.annotations.NullMarked;
