package dev.kelpfs.repair.step;

import io.grpc.Context;

/**
 * Cancellation handle for a volume or shard copy. On cancellation, the receiving server deletes its partial data. Short
 * calls are not affected, so that a cancelled repair can still clean up. Thread-safe.
 */
public final class Cancellation {
    private final Context.CancellableContext context = Context.ROOT.withCancellation();

    /** One or more calls to servers. */
    @FunctionalInterface
    public interface Calls<A> {
        A run() throws StepFailedException;
    }

    /** Cancels in-flight and future calls. */
    public void cancel() {
        context.cancel(null);
    }

    public boolean isCancelled() {
        return context.isCancelled();
    }

    /**
     * Runs calls that {@link #cancel} can abort.
     *
     * @throws StepFailedException if they fail or are cancelled
     */
    public <A> A runCancellable(Calls<A> calls) throws StepFailedException {
        Context before = context.attach();
        try {
            return calls.run();
        } finally {
            context.detach(before);
        }
    }
}
