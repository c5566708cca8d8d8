/** The {@code version} subcommand. */
@NullMarked
package dev.kelpfs.cli.version;

import org.jspecify.annotations.NullMarked;
