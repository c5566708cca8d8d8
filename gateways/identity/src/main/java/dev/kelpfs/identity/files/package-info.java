/**
 * Authorization of file access through gateways that expose the file tree. Start at
 * {@link dev.kelpfs.identity.files.FileAccess}.
 */
@NullMarked
package dev.kelpfs.identity.files;

import org.jspecify.annotations.NullMarked;
