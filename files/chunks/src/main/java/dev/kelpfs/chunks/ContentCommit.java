package dev.kelpfs.chunks;

import dev.kelpfs.core.Rejection;
import java.io.IOException;
import java.util.function.Consumer;

/**
 * Enforces the write order used for every file: store the content first, then the entry that references it. If the
 * entry is rejected, the content is deleted. If the outcome of the entry write is unknown, the content is kept because
 * the entry may reference it.
 */
public final class ContentCommit {
    private ContentCommit() {}

    /** Validates stored content and builds the value to commit with it. On any failure, the content is deleted. */
    @FunctionalInterface
    public interface Preparation<P> {
        P prepare(WrittenContent content) throws IOException;
    }

    /**
     * Writes the entry that references the content.
     *
     * @param <X> the checked exception thrown on rejection, or {@link RuntimeException} if there is none
     */
    @FunctionalInterface
    public interface Step<P, T, X extends Exception> {
        T commit(P prepared) throws X, IOException;
    }

    /**
     * Commits content that was just stored.
     *
     * @param discard deletes the content
     */
    public static <P, T, X extends Exception> T run(
            WrittenContent content, Consumer<WrittenContent> discard, Preparation<P> preparation, Step<P, T, X> step)
            throws X, IOException {
        boolean isUnused = true;
        try {
            P prepared = preparation.prepare(content);
            isUnused = false;
            return step.commit(prepared);
        } catch (Exception e) {
            if (e instanceof Rejection rejection && rejection.changedNothing()) isUnused = true;
            throw e;
        } finally {
            if (isUnused) discard.accept(content);
        }
    }
}
