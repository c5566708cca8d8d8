/** Erasure coding commands. They are front ends for {@link dev.kelpfs.repair.ec} that print a plan and run it. */
@NullMarked
package dev.kelpfs.shell.ec;

import org.jspecify.annotations.NullMarked;
