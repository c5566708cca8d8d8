/** Real database servers for tests. If a database is not installed, its tests are skipped with a reason. */
@NullMarked
package dev.kelpfs.testkit.database;

import org.jspecify.annotations.NullMarked;
