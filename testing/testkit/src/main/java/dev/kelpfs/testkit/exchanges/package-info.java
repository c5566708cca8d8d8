/**
 * Replays recorded exchanges against a server and compares the responses. Start at
 * {@link dev.kelpfs.testkit.exchanges.RecordedExchanges}.
 */
@NullMarked
package dev.kelpfs.testkit.exchanges;

import org.jspecify.annotations.NullMarked;
