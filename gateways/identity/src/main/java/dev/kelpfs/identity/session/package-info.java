/**
 * STS sessions: temporary credentials that need no server-side state. Start at
 * {@link dev.kelpfs.identity.session.SessionToken}. Free of side effects.
 *
 * <p>Source: docs/protocol/iam.md, Sessions.
 */
@NullMarked
package dev.kelpfs.identity.session;

import org.jspecify.annotations.NullMarked;
