/**
 * The {@code scaffold} subcommand and its sample configuration files, which are packaged as resources. The samples list
 * every configuration key with its default and purpose; a test checks them against the known keys.
 */
@NullMarked
package dev.kelpfs.cli.scaffold;

import org.jspecify.annotations.NullMarked;
