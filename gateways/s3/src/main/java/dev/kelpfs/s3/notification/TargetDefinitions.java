package dev.kelpfs.s3.notification;

import dev.kelpfs.entry.EntryPath;
import dev.kelpfs.entry.NameRange;
import dev.kelpfs.filesystem.FileTree;
import dev.kelpfs.s3.event.TargetArn;
import dev.kelpfs.s3.protocol.S3Error;
import dev.kelpfs.s3.protocol.S3Exception;
import dev.kelpfs.wire.filer.Entry;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The operator-defined targets, each stored as one JSON file in the filer. */
record TargetDefinitions(FileTree files) {
    static final EntryPath DIRECTORY = EntryPath.parse("/etc/s3/events");
    private static final Logger LOG = LoggerFactory.getLogger(TargetDefinitions.class);
    static final String SUFFIX = ".json";

    /** Returns all readable definitions. */
    List<TargetDefinition> all() throws IOException {
        List<Entry> found = new ArrayList<>();
        files.list(DIRECTORY, NameRange.ALL, file -> {
            if (file.getName().endsWith(SUFFIX)) found.add(file);
            return true;
        });
        List<TargetDefinition> definitions = new ArrayList<>();
        for (Entry file : found) {
            try {
                definitions.add(read(file));
            } catch (IOException e) {
                LOG.error("skipping an unreadable event target: {}", e.getMessage());
            }
        }
        return definitions;
    }

    TargetDefinition read(Entry file) throws IOException {
        String id = file.getName().substring(0, file.getName().length() - SUFFIX.length());
        return TargetDefinition.parse(
                id,
                files.text(file),
                TimeUnit.SECONDS.toNanos(file.getAttributes().getCrtime()));
    }

    /**
     * Checks that a rule's target exists and is usable.
     *
     * @throws dev.kelpfs.s3.protocol.S3Exception InvalidArgument if the target is missing or unusable
     */
    void require(String arn, EventTarget.Factory targetFactory) throws IOException {
        Optional<TargetArn> name = TargetArn.parse(arn);
        Optional<Entry> file = name.isEmpty() || name.get().id().contains("/")
                ? Optional.empty()
                : files.find(DIRECTORY.child(name.get().id() + SUFFIX));
        Optional<TargetDefinition> definition = file.isEmpty() ? Optional.empty() : Optional.of(read(file.get()));
        if (definition.isEmpty()
                || (!name.get().kind().isEmpty()
                        && !definition.get().kind().equals(name.get().kind()))) {
            throw invalidDestination(
                    arn, "target " + arn + " does not exist; use s3.events in weed shell to list and define targets");
        }
        try {
            targetFactory.open(definition.get()).close();
        } catch (IOException e) {
            // Log the reason instead of returning it to the client, since it can contain a secret URL.
            LOG.warn("rejecting a rule for unusable target {}: {}", name.get().id(), e.getMessage());
            throw invalidDestination(arn, "target " + arn + " is unusable; run s3.events in weed shell for details");
        }
    }

    private static S3Exception invalidDestination(String arn, String reason) {
        return S3Error.INVALID_ARGUMENT
                .failure("Unable to validate the following destination configurations: " + reason
                        + "; nothing was changed")
                .with("ArgumentName", arn)
                .with("ArgumentValue", "The destination does not exist");
    }
}
