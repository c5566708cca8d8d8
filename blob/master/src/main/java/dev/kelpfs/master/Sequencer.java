package dev.kelpfs.master;

import dev.kelpfs.master.ids.Numbering;
import dev.kelpfs.master.ids.SequentialKeys;
import dev.kelpfs.master.ids.SnowflakeKeys;
import java.time.InstantSource;
import java.util.List;

/**
 * Selects how file keys are generated. Source: docs/protocol/master.md, File keys.
 *
 * @param type {@code raft}, {@code memory} or the empty string for a counter; {@code snowflake} for time-based keys.
 *     Both kinds are reserved in the replicated state, so a cluster can switch between them
 * @param snowflakeNode 1 to {@value SnowflakeKeys#MAX_NODE}, or 0 to derive it from the master's name
 */
public record Sequencer(String type, int snowflakeNode) {
    private static final String SNOWFLAKE = "snowflake";
    private static final List<String> TYPES = List.of("", "raft", "memory", SNOWFLAKE);

    /** The default, counter-based sequencer. Must be declared after {@code TYPES}, which the constructor reads. */
    public static final Sequencer COUNTER = new Sequencer("raft", 0);

    public Sequencer {
        if (!TYPES.contains(type)) {
            throw new IllegalArgumentException(
                    "master.sequencer.type must be raft, memory or snowflake, got \"" + type + '"');
        }
        if (snowflakeNode < 0 || snowflakeNode > SnowflakeKeys.MAX_NODE) {
            throw new IllegalArgumentException("master.sequencer.sequencer_snowflake_id must be between 0 and "
                    + SnowflakeKeys.MAX_NODE + ", got " + snowflakeNode);
        }
    }

    Numbering numbering(String master, InstantSource clock) {
        return type.equals(SNOWFLAKE) ? SnowflakeKeys.of(snowflakeNode, master, clock) : new SequentialKeys();
    }
}
