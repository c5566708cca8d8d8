package dev.kelpfs.consensus.raft;

import static org.assertj.core.api.Assertions.assertThat;

import java.lang.management.ManagementFactory;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.concurrent.TimeUnit;
import javax.management.MBeanServer;
import javax.management.ObjectName;
import org.apache.ratis.util.JmxRegister;
import org.junit.jupiter.api.Test;

class JmxRegistrationBypassIT {
    /** An MXBean like the one that the Raft library registers. */
    public interface SampleMXBean {
        int getTerm();
    }

    @Test
    void raftCreatesNoPlatformBeansButJmxClientsGetThem() throws Exception {
        Process process = new ProcessBuilder(
                        ProcessHandle.current().info().command().orElseThrow(),
                        "-cp",
                        System.getProperty("java.class.path"),
                        JmxClientProcess.class.getName())
                .redirectErrorStream(true)
                .start();
        String output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        assertThat(process.waitFor(60, TimeUnit.SECONDS)).isTrue();
        assertThat(output).endsWith("registered as null, then all\n");
    }

    /** Runs in a separate process, because the platform beans are process-wide. */
    static final class JmxClientProcess {
        private JmxClientProcess() {}

        public static void main(String[] arguments) throws Exception {
            SampleMXBean bean = () -> 1;
            String[] registered = {""};
            JmxRegistrationBypass.runWithBypass(
                    () -> registered[0] = new JmxRegister().register(bean, List.of(() -> "Ratis:name=test")));
            // Mimic the JVM's own threads, whose class loader cannot see Kelp's classes.
            Thread.currentThread().setContextClassLoader(null);
            MBeanServer all = ManagementFactory.getPlatformMBeanServer();
            boolean whole = all.isRegistered(new ObjectName("java.lang:type=Memory"))
                    && all.isRegistered(new ObjectName("com.sun.management:type=DiagnosticCommand"));
            System.out.print("registered as " + registered[0] + ", then " + (whole ? "all" : "not all") + "\n");
        }
    }
}
