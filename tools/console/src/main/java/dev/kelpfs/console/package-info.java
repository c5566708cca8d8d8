/**
 * The web administration console. {@link dev.kelpfs.console.ConsoleServer} is the entry point, and {@code Console}
 * holds the page table. Pages are rendered on the server and are readable without JavaScript. Buckets and users are
 * accessed through the S3 and IAM APIs with the logged-in user's key, so the same permissions apply as everywhere else.
 *
 *
 * <p>Users who log in through an identity provider ({@code ProviderLogins}) get the same permissions as any STS web identity caller.
 */
@NullMarked
package dev.kelpfs.console;

import org.jspecify.annotations.NullMarked;
