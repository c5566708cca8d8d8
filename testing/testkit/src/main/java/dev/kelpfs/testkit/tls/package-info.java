/** Certificates generated at test time. Start at {@link dev.kelpfs.testkit.tls.TestAuthority}. */
@NullMarked
package dev.kelpfs.testkit.tls;

import org.jspecify.annotations.NullMarked;
