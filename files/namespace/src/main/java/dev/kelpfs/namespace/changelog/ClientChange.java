package dev.kelpfs.namespace.changelog;

import dev.kelpfs.wire.filer.Entry;
import dev.kelpfs.wire.kelp.ChangeId;
import dev.kelpfs.wire.kelp.EntryOutcome;
import java.util.function.Function;

/**
 * A remote client's attempt at a change, whose commit leaves a receipt.
 *
 * @param outcome returns what the receipt must hold, given the written entry; that is empty for other kinds of change
 */
public record ClientChange(ChangeId id, Function<Entry, EntryOutcome> outcome) {}
