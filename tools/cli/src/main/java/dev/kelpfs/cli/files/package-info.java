/**
 * The {@code upload} and {@code download} subcommands. Start at {@link dev.kelpfs.cli.files.UploadCommand}.
 * {@link dev.kelpfs.client.KelpClient} transfers the files; this package selects and names them, and reports the
 * results.
 */
@NullMarked
package dev.kelpfs.cli.files;

import org.jspecify.annotations.NullMarked;
