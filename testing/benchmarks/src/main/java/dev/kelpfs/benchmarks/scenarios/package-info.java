/** The scenarios that run against real servers. {@link dev.kelpfs.benchmarks.scenarios.Bench} lists them. */
@NullMarked
package dev.kelpfs.benchmarks.scenarios;

import org.jspecify.annotations.NullMarked;
