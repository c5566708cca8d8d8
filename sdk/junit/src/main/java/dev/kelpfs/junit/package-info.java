/** JUnit 5 and 6 integration. Start at {@link dev.kelpfs.junit.KelpServer}. */
@NullMarked
package dev.kelpfs.junit;

import org.jspecify.annotations.NullMarked;
