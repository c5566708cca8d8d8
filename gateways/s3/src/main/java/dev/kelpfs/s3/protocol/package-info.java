/**
 * Basic S3 protocol types: error codes, XML, addresses and parameters. Free of side effects.
 *
 * <p>Source: docs/protocol/s3.md, Requests.
 */
@NullMarked
package dev.kelpfs.s3.protocol;

import org.jspecify.annotations.NullMarked;
