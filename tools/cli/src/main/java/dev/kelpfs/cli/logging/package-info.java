/**
 * Logging in SeaweedFS's format, so that existing log collectors and parsers keep working. Start at
 * {@link dev.kelpfs.cli.logging.Logging}.
 *
 * <p>All modules log through slf4j. This package configures logback in code, because parsing an XML file would take
 * more than a tenth of startup time. Each line includes the source file and line number, which costs a stack walk of a
 * few microseconds; that is acceptable because only state changes are logged. Log files are written only if
 * {@code -logdir} is set, so a server started by hand or in a container logs only to stderr and writes nothing to the
 * temporary directory.
 *
 * <p>Source: docs/protocol/command-line.md, Global flags and logging.
 */
@NullMarked
package dev.kelpfs.cli.logging;

import org.jspecify.annotations.NullMarked;
