/**
 * Configuration loading: finds files, merges them into one key space, applies environment overrides, and validates
 * keys. The entry point is {@link ConfigurationLoader}. Each component reads its settings from {@link Configuration}
 * once at startup, into its own immutable record.
 *
 * <p>This package does no I/O: the caller supplies a file reader and the environment. The rules follow SeaweedFS
 * (docs/protocol/configuration.md, Files and environment), except that unknown keys are reported rather than ignored.
 * Duration parsing and spelling suggestions, which flags also use, live here too.
 */
@NullMarked
package dev.kelpfs.core.config;

import org.jspecify.annotations.NullMarked;
