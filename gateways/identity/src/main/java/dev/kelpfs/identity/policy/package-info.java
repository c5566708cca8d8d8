/**
 * Access policies in the AWS policy language: statements that allow or deny actions on resources, subject to
 * conditions. Start at {@link dev.kelpfs.identity.policy.Policy}. Anything unrecognized fails closed.
 *
 * <p>Source: docs/protocol/s3.md, Policies.
 */
@NullMarked
package dev.kelpfs.identity.policy;

import org.jspecify.annotations.NullMarked;
