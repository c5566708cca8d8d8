package dev.kelpfs.system;

import java.util.List;
import java.util.Optional;

/** A real client and the operations to test with it. */
interface RealClient {
    /** One operation; the test fails if {@code attempt} throws. */
    record Trial(String what, Attempt attempt) {}

    @FunctionalInterface
    interface Attempt {
        void on(ClientSite site) throws Exception;
    }

    String name();

    /** Returns why the client cannot run on this machine and what to install, or empty if it can run. */
    Optional<String> missing();

    /** Returns the version that the client reports. */
    String version() throws Exception;

    List<Trial> trials();
}
