/**
 * The tree of files and directories. Start at {@link dev.kelpfs.namespace.Namespace}, which finds, lists, writes,
 * deletes and renames entries; all changes go through it. Rejected requests fail with a
 * {@link dev.kelpfs.namespace.NamespaceException}.
 *
 * <p>A change reads what it needs under its path locks ({@link dev.kelpfs.namespace.PathLocks}), applies
 * side-effect-free rules ({@link dev.kelpfs.namespace.EntryRules}), and commits one transaction to the change log.
 */
@NullMarked
package dev.kelpfs.namespace;

import org.jspecify.annotations.NullMarked;
