/** Commands that are clients of a running cluster: uploads, downloads, copies, cluster backups and diagnosis. */
@NullMarked
package dev.kelpfs.cli.client;

import org.jspecify.annotations.NullMarked;
