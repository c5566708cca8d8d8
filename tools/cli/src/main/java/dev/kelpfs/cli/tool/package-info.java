/**
 * Shared support for tools (non-server commands): exit codes, error messages and output formats. Start at
 * {@link dev.kelpfs.cli.tool.ToolRun}.
 */
@NullMarked
package dev.kelpfs.cli.tool;

import org.jspecify.annotations.NullMarked;
