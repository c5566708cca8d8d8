/**
 * Write diagnostics. {@link dev.kelpfs.console.diagnostics.WriteChecks} runs every check that a write must pass, in
 * order.
 */
@NullMarked
package dev.kelpfs.console.diagnostics;

import org.jspecify.annotations.NullMarked;
