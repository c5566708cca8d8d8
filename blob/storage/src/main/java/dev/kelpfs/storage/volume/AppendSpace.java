package dev.kelpfs.storage.volume;

/** Admits appends to the space of a disk that volumes share. Implementations are thread-safe. */
public interface AppendSpace {
    /** Admits everything. */
    AppendSpace UNLIMITED = new AppendSpace() {
        @Override
        public Admission begin(long bytes, boolean mayBlock) {
            return Admission.ADMITTED;
        }

        @Override
        public void end(long bytes) {}
    };

    /** Whether an append may proceed. */
    enum Admission {
        ADMITTED,
        /** The free space has to be read first, which may block. */
        WOULD_BLOCK,
        REJECTED
    }

    /** Requests space for an append. If it is admitted, the caller must call {@link #end} with the same size. */
    Admission begin(long bytes, boolean mayBlock);

    /** Reports that an admitted append has been written or has failed. */
    void end(long bytes);
}
