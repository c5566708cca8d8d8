/** The health model that {@code cluster.check}, the console and the metrics share. Source: docs/operations.md, Checking cluster health. */
@NullMarked
package dev.kelpfs.admin.health;

import org.jspecify.annotations.NullMarked;
