/**
 * Signed tokens (JWT, RFC 7519) with which one server authorizes a client to access another. Masters sign them and
 * volume servers verify them, using a shared key. Start with {@link dev.kelpfs.core.token.TokenKey}.
 */
@NullMarked
package dev.kelpfs.core.token;

import org.jspecify.annotations.NullMarked;
