/** Write diagnostics. {@link dev.kelpfs.console.why.WriteChecks} runs every check that a write must pass, in order. */
@NullMarked
package dev.kelpfs.console.why;

import org.jspecify.annotations.NullMarked;
