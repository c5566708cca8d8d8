/**
 * File and directory properties. Start at {@link dev.kelpfs.webdav.property.PropertyRequest} and
 * {@link dev.kelpfs.webdav.property.PropertyUpdate}.
 */
@NullMarked
package dev.kelpfs.webdav.property;

import org.jspecify.annotations.NullMarked;
