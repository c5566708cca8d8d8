/**
 * An example third-party filer metadata store. Start at {@link com.example.filerstore.JdbcStore}; its tests are the
 * conformance tests that every store must pass. The filer discovers the store through the file in
 * {@code META-INF/services}.
 */
package com.example.filerstore;
