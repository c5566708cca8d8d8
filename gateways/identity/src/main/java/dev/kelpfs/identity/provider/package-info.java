/**
 * Validation of OpenID Connect tokens and access to their claims. Start at
 * {@link dev.kelpfs.identity.provider.ProviderTokens}; {@link dev.kelpfs.identity.provider.AuthorizationCodeFlow}
 * obtains tokens for interactive users.
 *
 * <p>Source: docs/protocol/iam.md, Web identities.
 */
@NullMarked
package dev.kelpfs.identity.provider;

import org.jspecify.annotations.NullMarked;
