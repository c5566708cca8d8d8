/** The Iceberg REST catalog protocol. */
@NullMarked
package dev.kelpfs.iceberg.rest;

import org.jspecify.annotations.NullMarked;
