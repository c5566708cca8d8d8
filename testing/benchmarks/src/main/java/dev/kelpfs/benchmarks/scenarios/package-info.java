/** The scenarios that run against real servers or the storage engine. {@link dev.kelpfs.benchmarks.scenarios.Bench} lists them. */
@NullMarked
package dev.kelpfs.benchmarks.scenarios;

import org.jspecify.annotations.NullMarked;
