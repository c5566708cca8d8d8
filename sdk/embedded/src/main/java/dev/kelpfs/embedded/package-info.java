/**
 * Embeds Kelp in an application without adding any library to its class path. Start at
 * {@link dev.kelpfs.embedded.EmbeddedKelp}. The servers run in the same JVM on Java 25 and later, and in a child
 * process on Java 17 to 24; {@link dev.kelpfs.embedded.Servers} selects the mode.
 */
@NullMarked
package dev.kelpfs.embedded;

import org.jspecify.annotations.NullMarked;
