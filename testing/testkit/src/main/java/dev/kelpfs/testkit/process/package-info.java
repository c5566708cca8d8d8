/**
 * Real processes under a test's control. {@link dev.kelpfs.testkit.process.ProcessPlan} describes what to run;
 * {@link dev.kelpfs.testkit.process.ManagedProcess} starts, stops or kills it, and reads its log and its memory and CPU
 * usage. Linux only, because it sends signals and reads {@code /proc}.
 */
@NullMarked
package dev.kelpfs.testkit.process;

import org.jspecify.annotations.NullMarked;
