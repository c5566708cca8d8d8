/**
 * Loads configuration files for commands. Start at {@link dev.kelpfs.cli.configuration.ConfigurationFiles}. Each module
 * declares the keys that it reads, and {@link dev.kelpfs.cli.configuration.ConfigurationKeys} combines the lists.
 */
@NullMarked
package dev.kelpfs.cli.configuration;

import org.jspecify.annotations.NullMarked;
