/**
 * Commands that continuously replicate a filer's changes. Each is a front end for a package in {@code dev.kelpfs.sync}.
 */
@NullMarked
package dev.kelpfs.cli.sync;

import org.jspecify.annotations.NullMarked;
