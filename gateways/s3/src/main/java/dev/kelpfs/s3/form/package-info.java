/**
 * Browser-based uploads using HTML forms. Start at {@link dev.kelpfs.s3.form.FormUpload}.
 *
 * <p>Source: docs/protocol/s3.md, POST uploads.
 */
@NullMarked
package dev.kelpfs.s3.form;

import org.jspecify.annotations.NullMarked;
