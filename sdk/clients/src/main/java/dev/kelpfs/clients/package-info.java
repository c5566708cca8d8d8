/** Defines the contents of {@code kelp-clients}. Applications use the client packages directly. */
@NullMarked
package dev.kelpfs.clients;

import org.jspecify.annotations.NullMarked;
