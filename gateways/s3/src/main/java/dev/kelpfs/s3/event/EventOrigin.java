package dev.kelpfs.s3.event;

import com.google.protobuf.ByteString;
import dev.kelpfs.s3.operation.S3Operation;
import dev.kelpfs.wire.filer.Entry;
import java.util.Optional;

/**
 * Identifies the request that changed an object. {@link OriginFileTree} stores it with the object, because change log
 * consumers need it later. Immutable.
 *
 * @param type the kind of change
 * @param request the request ID
 * @param address the client's address; empty for changes made by the gateway itself
 * @param user the caller's name; empty for changes made by the gateway itself
 */
public record EventOrigin(EventType type, String request, String address, String user) {
    private static final String ATTRIBUTE = "Kelp-Event-Origin";
    private static final int FIELDS = 4;
    private static final ScopedValue<EventOrigin> CURRENT = ScopedValue.newInstance();

    /** Work that modifies objects. */
    @FunctionalInterface
    public interface Work<T, E extends Exception> {
        T run() throws E;
    }

    /** Returns the event type for an operation, or empty if it emits no event. */
    public static Optional<EventType> typeOf(S3Operation operation) {
        return switch (operation) {
            case PUT_OBJECT -> Optional.of(EventType.PUT);
            case POST_OBJECT -> Optional.of(EventType.POST);
            case COPY_OBJECT, RENAME_OBJECT -> Optional.of(EventType.COPY);
            case COMPLETE_MULTIPART_UPLOAD -> Optional.of(EventType.COMPLETION);
            case DELETE_OBJECT, DELETE_OBJECTS -> Optional.of(EventType.DELETION);
            case PUT_OBJECT_TAGGING -> Optional.of(EventType.NEW_TAGS);
            case DELETE_OBJECT_TAGGING -> Optional.of(EventType.NO_TAGS);
            case PUT_OBJECT_ACL -> Optional.of(EventType.ACL);
            default -> Optional.empty();
        };
    }

    /** Runs the work, recording this origin on every object it changes. */
    public <T, E extends Exception> T during(Work<T, E> work) throws E {
        return ScopedValue.where(CURRENT, this).<T, E>call(work::run);
    }

    static Optional<EventOrigin> current() {
        return CURRENT.isBound() ? Optional.of(CURRENT.get()) : Optional.empty();
    }

    /** Returns the most recent origin recorded in an entry. */
    static Optional<EventOrigin> of(Entry entry) {
        String[] fields = entry.getExtendedOrDefault(ATTRIBUTE, ByteString.EMPTY)
                .toStringUtf8()
                .split(" ", FIELDS);
        if (fields.length < FIELDS) return Optional.empty();
        for (EventType type : EventType.values()) {
            if (type.text().equals(fields[0]))
                return Optional.of(new EventOrigin(type, fields[1], fields[2], fields[3]));
        }
        return Optional.empty();
    }

    Entry recordIn(Entry entry) {
        // Only the last field may contain spaces.
        return entry.toBuilder()
                .putExtended(ATTRIBUTE, ByteString.copyFromUtf8(String.join(" ", type.text(), request, address, user)))
                .build();
    }
}
