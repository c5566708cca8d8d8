/** Sample configuration files. Start at {@link dev.kelpfs.cli.scaffold.ScaffoldCommand}. */
@NullMarked
package dev.kelpfs.cli.scaffold;

import org.jspecify.annotations.NullMarked;
