/**
 * Per-subtree settings for data placement and write protection. The rules are stored in the filer itself, in
 * {@code /etc/seaweedfs/filer.conf}. Start at {@link dev.kelpfs.namespace.rules.PathRules}.
 */
@NullMarked
package dev.kelpfs.namespace.rules;

import org.jspecify.annotations.NullMarked;
