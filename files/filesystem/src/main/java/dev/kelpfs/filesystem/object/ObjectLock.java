package dev.kelpfs.filesystem.object;

import com.google.protobuf.ByteString;
import dev.kelpfs.entry.LockAttributes;
import dev.kelpfs.wire.filer.Entry;
import java.time.Instant;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;

/**
 * The Object Lock state of one version. Immutable.
 *
 * @param hold whether the legal hold is on; empty if it was never set
 */
public record ObjectLock(Optional<Retention> retention, Optional<Boolean> hold) {
    private static final String MODE = LockAttributes.MODE;
    private static final String UNTIL = LockAttributes.UNTIL;
    private static final String HOLD = LockAttributes.HOLD;
    private static final ObjectLock NONE = new ObjectLock(Optional.empty(), Optional.empty());

    /** Reads the lock state from a version's attributes. */
    public static ObjectLock of(Entry version) {
        if (!version.containsExtended(MODE) && !version.containsExtended(HOLD)) return NONE;
        String until = text(version, UNTIL);
        Optional<Retention> retention = Retention.Mode.of(text(version, MODE))
                .filter(mode -> until.matches("[0-9]{1,12}"))
                .map(mode -> new Retention(mode, Instant.ofEpochSecond(Long.parseLong(until))));
        String hold = text(version, HOLD);
        return new ObjectLock(retention, hold.isEmpty() ? Optional.empty() : Optional.of(hold.equals("ON")));
    }

    private static String text(Entry version, String name) {
        return version.getExtendedOrDefault(name, ByteString.EMPTY).toStringUtf8();
    }

    /** Returns the attributes that store this lock state. */
    public Map<String, ByteString> attributes() {
        Map<String, ByteString> attributes = new LinkedHashMap<>();
        retention.ifPresent(each -> {
            attributes.put(MODE, ByteString.copyFromUtf8(each.mode().name()));
            // The attribute stores whole seconds. Rounding down would end the retention early.
            Instant until = each.until();
            long seconds = until.getEpochSecond() + (until.getNano() > 0 ? 1 : 0);
            attributes.put(UNTIL, ByteString.copyFromUtf8(Long.toString(seconds)));
        });
        hold.ifPresent(isOn -> attributes.put(HOLD, ByteString.copyFromUtf8(isOn ? "ON" : "OFF")));
        return attributes;
    }

    /** Returns the version with its lock attributes replaced by this state. */
    public Entry putInto(Entry version) {
        return version.toBuilder()
                .removeExtended(MODE)
                .removeExtended(UNTIL)
                .removeExtended(HOLD)
                .putAllExtended(attributes())
                .build();
    }

    /**
     * Checks that a version may be deleted.
     *
     * @throws ObjectException ACCESS_DENIED if it is locked
     */
    public void requireDeletable(Instant now, boolean mayBypass) {
        if (isProtected(now, mayBypass)) throw denied();
    }

    public boolean isProtected(Instant now, boolean mayBypass) {
        return hold.orElse(false)
                || retention.filter(each -> each.protects(now, mayBypass)).isPresent();
    }

    static ObjectException denied() {
        return ObjectError.ACCESS_DENIED.failure("Access Denied because object protected by object lock.");
    }
}
