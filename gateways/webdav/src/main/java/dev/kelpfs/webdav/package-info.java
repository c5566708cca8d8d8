/** Serves a cluster's files over WebDAV. Start at {@link dev.kelpfs.webdav.WebDavServer}. */
@NullMarked
package dev.kelpfs.webdav;

import org.jspecify.annotations.NullMarked;
