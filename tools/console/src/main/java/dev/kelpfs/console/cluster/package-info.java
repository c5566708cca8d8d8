/**
 * Cluster pages. {@link dev.kelpfs.console.cluster.ClusterWatch} polls the masters, and the pages display the result.
 *
 *
 * <p>{@code History} stores the samples of {@code Measurements}, {@code EventLog} stores events in the filer for all consoles, and {@code WriteChecks} runs every check that a write must pass.
 */
@NullMarked
package dev.kelpfs.console.cluster;

import org.jspecify.annotations.NullMarked;
