/** XML for requests and responses. Start at {@link dev.kelpfs.webdav.xml.DavElement}. */
@NullMarked
package dev.kelpfs.webdav.xml;

import org.jspecify.annotations.NullMarked;
