/**
 * The {@code scaffold} subcommand and its sample files, which are stored next to it as resources. They list every key
 * of every configuration file with its default and purpose. A test checks them against the known keys.
 */
@NullMarked
package dev.kelpfs.cli.scaffold;

import org.jspecify.annotations.NullMarked;
