package dev.kelpfs.disk.real;

/** Tracks whether a file system supports non-blocking reads. Support is assumed until a read proves otherwise. */
final class NowaitReadSupport {
    private volatile boolean supported;

    NowaitReadSupport(boolean supported) {
        this.supported = supported;
    }

    boolean supported() {
        return supported;
    }

    /** Marks non-blocking reads as unsupported, so that they are not attempted again. */
    void markUnsupported() {
        supported = false;
    }
}
