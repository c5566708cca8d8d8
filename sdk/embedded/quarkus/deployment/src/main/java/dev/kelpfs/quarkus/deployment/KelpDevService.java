package dev.kelpfs.quarkus.deployment;

import dev.kelpfs.embedded.EmbeddedKelp;
import io.quarkus.deployment.IsDevServicesSupportedByLaunchMode;
import io.quarkus.deployment.annotations.BuildStep;
import io.quarkus.deployment.builditem.CuratedApplicationShutdownBuildItem;
import io.quarkus.deployment.builditem.DevServicesResultBuildItem;
import io.quarkus.deployment.builditem.DevServicesResultBuildItem.RunningDevService;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.Map;
import org.eclipse.microprofile.config.ConfigProvider;

/**
 * Starts Kelp in this JVM when the application first starts, and keeps it and its data across reloads. The application
 * finds it through the properties {@code kelp.endpoint}, {@code kelp.access-key}, {@code kelp.secret-key} and
 * {@code kelp.region}. {@code kelp.dev.buckets} lists the initial buckets. Nothing is started if {@code kelp.endpoint}
 * is set.
 */
public final class KelpDevService {
    private static final String ENDPOINT = "kelp.endpoint";
    private static final Object LOCK = new Object();
    /** Null until the first start. Guarded by {@code LOCK}. */
    private static RunningDevService running;

    @BuildStep(onlyIf = IsDevServicesSupportedByLaunchMode.class)
    DevServicesResultBuildItem start(CuratedApplicationShutdownBuildItem end) {
        synchronized (LOCK) {
            if (running != null) return running.toBuildItem();
            if (ConfigProvider.getConfig()
                    .getOptionalValue(ENDPOINT, String.class)
                    .isPresent()) return null;
            String[] buckets = ConfigProvider.getConfig()
                    .getOptionalValue("kelp.dev.buckets", String[].class)
                    .orElse(new String[0]);
            EmbeddedKelp kelp = EmbeddedKelp.start(buckets);
            running = new RunningDevService(
                    "kelp",
                    null,
                    kelp::close,
                    Map.of(
                            ENDPOINT,
                            kelp.endpoint().toString(),
                            "kelp.access-key",
                            kelp.accessKey(),
                            "kelp.secret-key",
                            kelp.secretKey(),
                            "kelp.region",
                            kelp.region()));
            end.addCloseTask(KelpDevService::stop, true);
            return running.toBuildItem();
        }
    }

    private static void stop() {
        synchronized (LOCK) {
            RunningDevService ending = running;
            running = null;
            if (ending == null) return;
            try {
                ending.close();
            } catch (IOException failed) {
                throw new UncheckedIOException(failed);
            }
        }
    }
}
