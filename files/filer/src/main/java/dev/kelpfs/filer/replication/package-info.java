/**
 * Replication of the embedded metadata store between the filers of a group: finding or founding the group through the
 * masters, membership, and forced recovery. Source: docs/design/metadata-replication.md, Membership.
 */
@NullMarked
package dev.kelpfs.filer.replication;

import org.jspecify.annotations.NullMarked;
