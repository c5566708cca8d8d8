/** Clients for the servers of a cluster: the leader, individual servers, the filer, and the admin lock. */
@NullMarked
package dev.kelpfs.admin.client;

import org.jspecify.annotations.NullMarked;
