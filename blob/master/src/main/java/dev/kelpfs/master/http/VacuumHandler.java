package dev.kelpfs.master.http;

import dev.kelpfs.http.Response;
import dev.kelpfs.master.vacuum.Vacuumer;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Future;
import java.util.function.Function;

/**
 * Handles {@code /vol/vacuum}: vacuums all volumes, then responds with the topology. Source: docs/protocol/master.md,
 * Managing volumes over HTTP.
 */
final class VacuumHandler {
    private final Vacuumer vacuumer;
    private final double defaultThreshold;
    private final ExecutorService threads;
    private final Function<MasterParameters, Response> status;

    /**
     * Creates the handler.
     *
     * @param threads executor for the vacuum, so that it survives a client disconnect
     * @param status renders the success response
     */
    VacuumHandler(
            Vacuumer vacuumer,
            double defaultThreshold,
            ExecutorService threads,
            Function<MasterParameters, Response> status) {
        this.vacuumer = vacuumer;
        this.defaultThreshold = defaultThreshold;
        this.threads = threads;
        this.status = status;
    }

    Response vacuum(MasterParameters parameters) throws InterruptedException {
        double threshold;
        try {
            parameters.validate();
            requireWholeCluster(parameters);
            threshold = threshold(parameters.text("garbageThreshold"));
        } catch (IllegalArgumentException e) {
            return parameters.error(406, String.valueOf(e.getMessage()));
        }
        Future<Optional<Vacuumer.Summary>> sweep = threads.submit(() -> vacuumer.sweep(threshold));
        try {
            Optional<Vacuumer.Summary> summary = sweep.get();
            // The summary is empty if a cluster-wide vacuum is already running, which does the same work.
            boolean failed =
                    summary.filter(known -> !known.failures().isEmpty()).isPresent();
            return failed ? parameters.error(500, summary.get().describe()) : status.apply(parameters);
        } catch (ExecutionException e) {
            throw new IllegalStateException("vacuum sweep failed", e.getCause());
        }
    }

    /** Rejects filter parameters such as {@code collection}, because this endpoint always compacts all volumes. */
    private static void requireWholeCluster(MasterParameters parameters) {
        for (String name : List.of("collection", "dataCenter", "dataNode", "rack", "volumeId")) {
            if (parameters.text(name).isEmpty()) continue;
            throw new IllegalArgumentException(
                    name + " is not supported by this endpoint, which compacts all volumes; nothing was done;"
                            + " use volume.vacuum in weed shell for individual volumes");
        }
    }

    private double threshold(String text) {
        if (text.isEmpty()) return defaultThreshold;
        double threshold;
        try {
            threshold = Double.parseDouble(text);
        } catch (NumberFormatException e) {
            throw new IllegalArgumentException("garbageThreshold " + text + " is not a valid float number", e);
        }
        if (!(threshold >= 0 && threshold <= 1)) {
            throw new IllegalArgumentException(
                    "garbageThreshold " + text + " is not a valid float number: must be between 0 and 1");
        }
        return threshold;
    }
}
