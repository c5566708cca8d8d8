package dev.kelpfs.consensus.raft;

import java.io.IOException;
import javax.management.MBeanServer;
import javax.management.MBeanServerBuilder;
import javax.management.MBeanServerDelegate;

/**
 * Starts the Raft library without its JMX bean. Registering the first bean makes the JVM create its platform beans,
 * which adds 200 ms to every master startup. With this bypass, the platform beans are only created when a JMX client
 * connects. The library tolerates the failed registration. If a JMX client has already connected, the bean is
 * registered as usual.
 */
final class JmxRegistrationBypass extends MBeanServerBuilder {
    /**
     * The system property that selects the JVM's MBean server builder. It is only set while Raft is starting, because
     * the JVM threads that serve JMX would be unable to load this class.
     */
    private static final String BUILDER = "javax.management.builder.initial";

    private static final String CONSENSUS = "org.apache.ratis.";

    /** Starts a server synchronously. */
    interface Start {
        void run() throws IOException;
    }

    /**
     * Starts a Raft server with the bypass in place. Calls are serialized, because the system property is process-wide.
     */
    static synchronized void runWithBypass(Start start) throws IOException {
        if (System.getProperty(BUILDER) != null) {
            start.run();
            return;
        }
        System.setProperty(BUILDER, JmxRegistrationBypass.class.getName());
        try {
            start.run();
        } finally {
            System.clearProperty(BUILDER);
        }
    }

    @Override
    public MBeanServer newMBeanServer(String defaultDomain, MBeanServer outer, MBeanServerDelegate delegate) {
        boolean forConsensus = StackWalker.getInstance()
                .walk(callers ->
                        callers.anyMatch(caller -> caller.getClassName().startsWith(CONSENSUS)));
        if (forConsensus)
            throw new IllegalStateException("JMX is disabled for Raft; its metrics are available at /cluster/status");
        return super.newMBeanServer(defaultDomain, outer, delegate);
    }
}
