/**
 * Console authentication: {@link dev.kelpfs.console.login.LoginSessions} stored in the filer, single-use login links,
 * and throttling of failed logins.
 */
@NullMarked
package dev.kelpfs.console.login;

import org.jspecify.annotations.NullMarked;
