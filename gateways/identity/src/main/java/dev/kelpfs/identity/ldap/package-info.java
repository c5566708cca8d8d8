/** Authenticates users against an LDAP server or Active Directory, and maps them and their groups to policies. */
@NullMarked
package dev.kelpfs.identity.ldap;

import org.jspecify.annotations.NullMarked;
