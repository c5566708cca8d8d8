/**
 * Login through the identity providers configured in {@code security.toml}. Permissions are determined as for any other
 * caller that requests a session with such a token. Start at {@link dev.kelpfs.console.provider.ProviderLogins}.
 */
@NullMarked
package dev.kelpfs.console.provider;

import org.jspecify.annotations.NullMarked;
