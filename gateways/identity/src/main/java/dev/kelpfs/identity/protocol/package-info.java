/**
 * The IAM and STS wire protocol: form-encoded requests, XML responses and errors. Start at
 * {@link dev.kelpfs.identity.protocol.CallParameters} and {@link dev.kelpfs.identity.protocol.ResponseDocument}.
 *
 * <p>Source: docs/protocol/iam.md, Calls.
 */
@NullMarked
package dev.kelpfs.identity.protocol;

import org.jspecify.annotations.NullMarked;
