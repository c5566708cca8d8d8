/**
 * Runs a plan's steps by calling volume servers, and verifies the results. Every step first checks that the volume is
 * still in the state the plan assumed. Start at {@link dev.kelpfs.repair.step.StepRunner}.
 */
@NullMarked
package dev.kelpfs.repair.step;

import org.jspecify.annotations.NullMarked;
