/**
 * Users, groups, roles and policies, stored as filer files that all gateways watch. Start at
 * {@link dev.kelpfs.identity.stored.StoredIdentities}, which keeps the current ones in memory.
 *
 * <p>Source: docs/protocol/s3.md, Identities.
 */
@NullMarked
package dev.kelpfs.identity.stored;

import org.jspecify.annotations.NullMarked;
