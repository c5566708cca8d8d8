package dev.kelpfs.consensus.raft;

import java.io.IOException;
import javax.management.MBeanServer;
import javax.management.MBeanServerBuilder;
import javax.management.MBeanServerDelegate;

/**
 * Starts the Raft library without its JMX bean. Registering the first bean makes the JVM create its platform beans, which takes
 * a fifth of a second at each start of a master. They are created when a JMX client connects instead. The library tolerates the
 * refusal. If a JMX client was there first, the bean is registered as usual.
 */
public final class JmxRegistrationBypass extends MBeanServerBuilder {
    /**
     * The system property with the class that creates the JVM's bean server. It is set during the start only, because JVM
     * threads that serve JMX could not load this class.
     */
    private static final String BUILDER = "javax.management.builder.initial";

    private static final String CONSENSUS = "org.apache.ratis.";

    /** The start of a server. It must be complete when this returns. */
    interface Start {
        void run() throws IOException;
    }

    /** Runs one start at a time in a process. */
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
                .walk(callers -> callers.anyMatch(caller -> caller.getClassName().startsWith(CONSENSUS)));
        if (forConsensus) throw new IllegalStateException("JMX is disabled for Raft; its metrics are available at /cluster/status");
        return super.newMBeanServer(defaultDomain, outer, delegate);
    }
}
