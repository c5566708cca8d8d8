/**
 * Allocation of file keys and volume ids. Both come from ranges reserved in the replicated state, so no value is
 * allocated twice. If a heartbeat reports a value above the reserved range (the state was restored from a backup, or
 * the volumes come from another cluster), the high-water mark is first advanced past it. Start at
 * {@link dev.kelpfs.master.ids.FileKeys}; {@link dev.kelpfs.master.ids.Numbering} defines the key order.
 */
@NullMarked
package dev.kelpfs.master.ids;

import org.jspecify.annotations.NullMarked;
