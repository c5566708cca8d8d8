/**
 * Replication between filers in one cluster that have separate metadata stores. Each filer sends the current state of
 * changed paths ({@link dev.kelpfs.filer.replication.StateStream}) and applies the states it receives from the others
 * ({@link dev.kelpfs.filer.replication.Replication}). Source: docs/protocol/filer.md, Several filers.
 */
@NullMarked
package dev.kelpfs.filer.replication;

import org.jspecify.annotations.NullMarked;
