package dev.kelpfs.storage.repair;

/**
 * Receives the progress of a data file scan. Called on the scanning thread about once per MiB and at the end; must not
 * block.
 */
@FunctionalInterface
public interface ScanObserver {
    /**
     * Reports progress.
     *
     * @param datBytes number of bytes processed so far
     */
    void processed(long datBytes);
}
