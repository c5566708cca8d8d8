/** Connects the gateway to the table service, whose libraries are loaded on first use. */
@NullMarked
package dev.kelpfs.s3.table;

import org.jspecify.annotations.NullMarked;
