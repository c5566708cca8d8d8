/** Records of who did what: cluster events and console sessions, both stored in the filer. */
@NullMarked
package dev.kelpfs.admin.audit;

import org.jspecify.annotations.NullMarked;
