/**
 * Login through the identity providers configured in {@code security.toml}. Users get the same permissions as any
 * STS web identity caller. Start at {@link dev.kelpfs.console.provider.ProviderLogins}.
 */
@NullMarked
package dev.kelpfs.console.provider;

import org.jspecify.annotations.NullMarked;
