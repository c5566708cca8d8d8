package dev.kelpfs.iceberg.table;

import dev.kelpfs.tables.TableException;
import dev.kelpfs.tables.TableException.Reason;
import java.io.IOException;

/** Repeats a change whose table has moved on since it was read. Stateless. */
final class Conflicts {
    /** There is no backoff, because each conflict means that another change has succeeded. */
    private static final int MAX_ATTEMPTS = 8;

    private Conflicts() {}

    /** Reads the current state and computes a change from it. A conflict that it reports is final. */
    @FunctionalInterface
    interface Preparation<T> {
        Attempt<T> prepare() throws IOException;
    }

    /** Applies a change unless the state has changed. */
    @FunctionalInterface
    interface Attempt<T> {
        T apply() throws IOException;
    }

    static <T> T retry(Preparation<T> preparation) throws IOException {
        for (int count = 1; ; count++) {
            Attempt<T> attempt = preparation.prepare();
            try {
                return attempt.apply();
            } catch (TableException e) {
                boolean hasRaced = e.reason() == Reason.CONFLICT || e.reason() == Reason.ALREADY_EXISTS;
                if (!hasRaced || count == MAX_ATTEMPTS) throw e;
            }
        }
    }
}
