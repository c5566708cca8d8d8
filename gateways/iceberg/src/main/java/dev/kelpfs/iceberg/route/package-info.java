/** What the two protocols share: path templates, request bodies and the classification of failures. */
@NullMarked
package dev.kelpfs.iceberg.route;

import org.jspecify.annotations.NullMarked;
