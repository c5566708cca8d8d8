package dev.kelpfs.filesystem.object;

import java.time.Instant;
import java.util.Arrays;
import java.util.Optional;

/** The time until which a version must be retained. */
public record Retention(Mode mode, Instant until) {
    /** Determines who can end a retention period early. */
    public enum Mode {
        /** Callers with the bypass permission can end it. */
        GOVERNANCE,
        /** The retention period cannot be shortened by any user. */
        COMPLIANCE;

        public static Optional<Mode> of(String name) {
            return Arrays.stream(values())
                    .filter(mode -> mode.name().equals(name))
                    .findFirst();
        }
    }

    /**
     * Checks that this retention may be changed. Extending it is always allowed; any other change requires the bypass
     * permission, which does not apply to {@link Mode#COMPLIANCE}.
     *
     * @param next the new retention, or empty to remove it
     * @throws ObjectException ACCESS_DENIED
     */
    public void requireChange(Optional<Retention> next, Instant now, boolean mayBypass) {
        boolean isExtension = next.filter(each -> each.mode == mode && !each.until.isBefore(until))
                .isPresent();
        if (!isExtension && protects(now, mayBypass)) throw ObjectLock.denied();
    }

    boolean protects(Instant now, boolean mayBypass) {
        return until.isAfter(now) && (mode == Mode.COMPLIANCE || !mayBypass);
    }
}
