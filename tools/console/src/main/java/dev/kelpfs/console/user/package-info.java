/**
 * Pages for users, access keys and permissions. {@link dev.kelpfs.console.user.Iam} calls the IAM actions as the
 * logged-in user.
 */
@NullMarked
package dev.kelpfs.console.user;

import org.jspecify.annotations.NullMarked;
