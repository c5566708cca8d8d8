package dev.kelpfs.filer.rpc;

import dev.kelpfs.chunks.EntryContent;
import dev.kelpfs.core.FileId;
import dev.kelpfs.entry.ChunkIds;
import dev.kelpfs.namespace.NamespaceException;
import dev.kelpfs.namespace.NamespaceException.Reason;
import dev.kelpfs.namespace.Precondition;
import dev.kelpfs.wire.filer.Entry;
import dev.kelpfs.wire.filer.FileChunk;
import dev.kelpfs.wire.filer.WriteCondition;
import dev.kelpfs.wire.filer.WriteCondition.Clause;
import java.time.InstantSource;
import java.util.List;
import java.util.Optional;

/**
 * Evaluates client preconditions on an entry before it is modified. Has no state other than the clock. Source:
 * docs/protocol/filer.md, Write conditions.
 */
final class WriteConditions {
    /**
     * Extended attribute in which the S3 gateway stores an object's ETag. It takes precedence over the ETag computed
     * from the data.
     */
    private static final String GATEWAY_TAG = "Seaweed-X-Amz-ETag";

    private static final String WEAK = "W/";

    private final InstantSource clock;

    WriteConditions(InstantSource clock) {
        this.clock = clock;
    }

    /** Returns a precondition that holds if all clauses hold. */
    Precondition of(WriteCondition condition) {
        return current -> {
            for (Clause clause : condition.getClausesList()) {
                if (!holds(clause, current))
                    throw new NamespaceException(
                            Reason.PRECONDITION_FAILED, clause.getKind().toString());
            }
        };
    }

    private boolean holds(Clause clause, Optional<Entry> current) {
        return switch (clause.getKind()) {
            case NONE -> true;
            case IF_NOT_EXISTS -> current.isEmpty();
            case IF_EXISTS -> current.isPresent();
            case IF_ETAG_MATCH -> current.isPresent() && hasTag(current.get(), clause);
            case IF_ETAG_NOT_MATCH -> current.isEmpty() || !hasTag(current.get(), clause);
            case IF_UNMODIFIED_SINCE -> current.isEmpty() || modified(current.get()) <= clause.getUnixTime();
            case IF_MODIFIED_SINCE -> current.isEmpty() || modified(current.get()) > clause.getUnixTime();
            case IF_EXTENDED_NOT_EQUAL ->
                current.isEmpty()
                        || !extended(current.get(), clause.getExtKey()).equals(Optional.of(clause.getExtValue()));
            case IF_EXTENDED_TIME_ELAPSED -> current.isEmpty() || !isRetained(clause, current.get());
            case IF_CHUNKS_EQUAL ->
                sorted(clause.getFidsList())
                        .equals(current.map(WriteConditions::chunkIds).orElse(List.of()));
            // Unknown conditions never hold.
            case UNRECOGNIZED -> false;
        };
    }

    private static long modified(Entry entry) {
        return entry.getAttributes().getMtime();
    }

    private static boolean hasTag(Entry entry, Clause clause) {
        Optional<String> tag = extended(entry, GATEWAY_TAG).or(() -> EntryContent.etag(entry));
        if (tag.isEmpty()) return false;
        return clause.getEtagsList().stream()
                .anyMatch(expected -> isSameTag(expected, tag.get(), clause.getAllowWeak()));
    }

    private static boolean isSameTag(String expected, String tag, boolean allowsWeak) {
        if (!allowsWeak && (expected.startsWith(WEAK) || tag.startsWith(WEAK))) return false;
        return plain(expected).equals(plain(tag));
    }

    private static String plain(String tag) {
        String strong = tag.startsWith(WEAK) ? tag.substring(WEAK.length()) : tag;
        return strong.length() > 1 && strong.startsWith("\"") && strong.endsWith("\"")
                ? strong.substring(1, strong.length() - 1)
                : strong;
    }

    private static Optional<String> extended(Entry entry, String key) {
        return Optional.ofNullable(entry.getExtendedMap().get(key)).map(value -> value.toStringUtf8());
    }

    /**
     * Returns whether the entry is under retention. The clause names two extended attributes: the retain-until time in
     * epoch seconds, and an optional flag that enables retention.
     */
    private boolean isRetained(Clause clause, Entry entry) {
        boolean isEnabled = clause.getGateKey().isEmpty()
                || extended(entry, clause.getGateKey()).equals(Optional.of(clause.getGateValue()));
        Optional<String> until = extended(entry, clause.getExtKey());
        if (!isEnabled || until.isEmpty()) return false;
        try {
            return Long.parseLong(until.get()) > clock.instant().getEpochSecond();
        } catch (NumberFormatException e) {
            return true;
        }
    }

    private static List<String> chunkIds(Entry entry) {
        return sorted(entry.getChunksList().stream().map(WriteConditions::text).toList());
    }

    private static String text(FileChunk chunk) {
        return ChunkIds.of(chunk).map(FileId::toString).orElse(chunk.getFileId());
    }

    private static List<String> sorted(List<String> ids) {
        return ids.stream().sorted().toList();
    }
}
