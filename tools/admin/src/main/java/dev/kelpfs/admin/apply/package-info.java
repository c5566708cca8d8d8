/** Buckets, users and policies that are declared in a file. Start at {@link dev.kelpfs.admin.apply.Reconciler}. */
@NullMarked
package dev.kelpfs.admin.apply;

import org.jspecify.annotations.NullMarked;
