/**
 * The IAM and STS actions. Start at {@link dev.kelpfs.identity.action.IamApi}, which dispatches and authorizes all
 * actions.
 *
 * <p>Source: docs/protocol/iam.md, Actions.
 */
@NullMarked
package dev.kelpfs.identity.action;

import org.jspecify.annotations.NullMarked;
