/**
 * Bucket listings, in byte order of the keys. Start at {@link dev.kelpfs.s3.listing.ListingHandlers}. The cost of a
 * page depends on its item count, not on the size of the bucket.
 *
 * <p>Source: docs/protocol/s3.md, Listings.
 */
@NullMarked
package dev.kelpfs.s3.listing;

import org.jspecify.annotations.NullMarked;
