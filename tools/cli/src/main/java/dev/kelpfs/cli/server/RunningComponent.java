package dev.kelpfs.cli.server;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import dev.kelpfs.filer.cluster.Cluster;
import dev.kelpfs.filer.cluster.Member;
import dev.kelpfs.serving.Server;
import dev.kelpfs.serving.ServerEnvironment;
import java.io.IOException;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The lifecycle of a {@link Component} in a process. It can be stopped and started again. Thread-safe. */
final class RunningComponent {
    private static final Logger LOG = LoggerFactory.getLogger(RunningComponent.class);

    private final Component component;
    private final Cluster cluster;
    private final ConfigurationReloader reloader;
    private final ComponentMetrics metrics;
    private final ServerEnvironment environment;

    /** The companions and the reload hooks, the latest first. */
    @GuardedBy("this")
    private final Deque<AutoCloseable> attachments = new ArrayDeque<>();

    /** Present once the server has started for the first time. */
    private volatile Optional<Member> member = Optional.empty();

    RunningComponent(
            Component component, Cluster cluster, ConfigurationReloader reloader, ServerEnvironment environment) {
        this.component = component;
        this.cluster = cluster;
        this.reloader = reloader;
        this.metrics = new ComponentMetrics(environment.metrics());
        this.environment = environment.withMetrics(metrics);
    }

    Component component() {
        return component;
    }

    boolean hasEverStarted() {
        return member.isPresent();
    }

    boolean isRunning() {
        return server().isPresent();
    }

    Optional<Server> server() {
        return member.flatMap(Member::running);
    }

    /** Starts the server and its companions, unless they are running. After a failure, nothing is left running. */
    synchronized void start() throws IOException {
        if (isRunning()) return;
        boolean isComplete = false;
        try {
            if (member.isPresent()) member.get().start();
            else member = Optional.of(cluster.add(component.factory(), () -> environment));
            Server server = member.orElseThrow().server();
            attachments.push(reloader.add(server::updateSecurity, server::reload));
            for (Component.Companion companion : component.companions())
                attachments.push(companion.start(server, environment));
            isComplete = true;
        } finally {
            if (!isComplete) stop();
        }
    }

    synchronized void stopCompanions() {
        while (!attachments.isEmpty()) {
            try {
                attachments.pop().close();
            } catch (Exception e) {
                LOG.warn("a component did not shut down cleanly", e);
            }
        }
    }

    synchronized void stop() {
        stopCompanions();
        member.ifPresent(Member::stop);
        metrics.clear();
    }
}
