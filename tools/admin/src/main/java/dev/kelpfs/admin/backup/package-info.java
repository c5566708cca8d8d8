/** Backup and restore of a whole cluster. Source: docs/backup.md, Full cluster backup. */
@NullMarked
package dev.kelpfs.admin.backup;

import org.jspecify.annotations.NullMarked;
