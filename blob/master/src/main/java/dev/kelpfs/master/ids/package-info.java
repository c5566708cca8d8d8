/**
 * Allocation of file keys and volume ids. Both come from ranges reserved in the replicated state, so none is allocated
 * twice. If a heartbeat reports larger ones (the state was restored from a backup, or the volumes come from another
 * cluster), the high-water marks are first advanced past them. Start at {@link dev.kelpfs.master.ids.FileKeys};
 * {@link dev.kelpfs.master.ids.Numbering} defines the key order.
 */
@NullMarked
package dev.kelpfs.master.ids;

import org.jspecify.annotations.NullMarked;
