/** An in-process key management service for tests, with realistic failure modes. */
@NullMarked
package dev.kelpfs.testkit.kms;

import org.jspecify.annotations.NullMarked;
