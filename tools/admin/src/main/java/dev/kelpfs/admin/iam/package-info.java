/** Users, groups, policies and service accounts, which the filer stores under {@code /etc/iam}. */
@NullMarked
package dev.kelpfs.admin.iam;

import org.jspecify.annotations.NullMarked;
