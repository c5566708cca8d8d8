package dev.kelpfs.migrate;

import dev.kelpfs.admin.ProgressMeter;
import dev.kelpfs.migrate.Report.Count;
import java.io.IOException;
import java.time.Instant;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** Brings the history of one object in Kelp up to date with the source, and checks the result. Not thread-safe. */
final class ObjectMigration {
    private static final int MAX_ROUNDS = 3;
    /** Kelp would store these under another key, or reject them. */
    private static final Pattern UNSUPPORTED_KEY = Pattern.compile("^/|//|(^|/)\\.\\.?(/|$)");

    private final Endpoint source;
    private final Endpoint target;
    private final Migration.Options options;
    private final Report report;
    private final ProgressMeter progress;
    /** The versions that have been counted or reported, so that another round skips them. */
    private final Set<Version> handled = new HashSet<>();

    private final Set<Version> failed = new HashSet<>();
    private final Set<Version> copied = new HashSet<>();

    ObjectMigration(
            Endpoint source, Endpoint target, Migration.Options options, Report report, ProgressMeter progress) {
        this.source = source;
        this.target = target;
        this.options = options;
        this.report = report;
        this.progress = progress;
    }

    /**
     * Migrates an object, and reports each version that is rejected.
     *
     * @param listed the versions in the source, oldest first
     * @param stored the versions in Kelp, oldest first
     * @throws IOException if an endpoint keeps failing, so that the state of the object is unknown
     */
    void run(String bucket, String key, List<Version> listed, List<Version> stored) throws IOException {
        if (UNSUPPORTED_KEY.matcher(key).find()) {
            listed.forEach(version -> report.failed(version, "Kelp has no keys with empty, . or .. segments"));
            return;
        }
        List<Version> wanted = listed;
        List<Version> present = stored;
        // Never delete on the evidence of the bucket's listing alone, which may be old or in an unusual order.
        if (!extra(wanted, present).isEmpty()) wanted = Histories.of(source, bucket, key);
        for (int round = 1; ; round++) {
            boolean isStable = copyMissing(wanted, present);
            if (!present.containsAll(wanted) || !copied.isEmpty()) present = Histories.of(target, bucket, key);
            if (isStable || round == MAX_ROUNDS) break;
            wanted = Histories.of(source, bucket, key);
        }
        check(wanted, present);
        for (Version version : extra(wanted, present)) {
            boolean isDeleted = options.deletes() && failed.isEmpty() && delete(version);
            report.add(isDeleted ? Count.DELETED : Count.ONLY_IN_KELP, 1);
        }
    }

    private static List<Version> extra(List<Version> wanted, List<Version> present) {
        Set<String> ids = wanted.stream().map(Version::id).collect(Collectors.toSet());
        return present.stream().filter(version -> !ids.contains(version.id())).toList();
    }

    /** Returns false if the source has changed since it was listed. */
    private boolean copyMissing(List<Version> wanted, List<Version> present) throws IOException {
        Map<String, Version> byId = new HashMap<>();
        present.forEach(version -> byId.put(version.id(), version));
        boolean isStable = true;
        Instant order = Instant.EPOCH;
        for (Version version : wanted) {
            order = version.modified().isAfter(order) ? version.modified() : order.plusNanos(1);
            if (handled.contains(version)) continue;
            try {
                migrate(version, order, Optional.ofNullable(byId.get(version.id())));
            } catch (RejectedException e) {
                if (e.isTransient()) throw e;
                if (e.is(source, 404, 405, 412)) {
                    isStable = false;
                    continue;
                }
                fail(version, String.valueOf(e.getMessage()));
            }
            handled.add(version);
            progress.add(1, 0);
        }
        return isStable;
    }

    private void migrate(Version version, Instant order, Optional<Version> stored) throws IOException {
        if (stored.equals(Optional.of(version))) {
            if (!version.isMarker() && !options.isQuick()) updateSettings(version);
            verifyContent(version);
            report.add(Count.PRESENT, 1);
        } else if (stored.isPresent() && !version.id().equals(Version.NULL)) {
            fail(version, "Kelp has a different version with this ID");
        } else if (stored.isPresent() && stored.get().modified().isAfter(version.modified())) {
            fail(version, "Kelp has a newer object with this key, which was kept");
        } else {
            copy(version, version.importHeaders(order, source.address()));
            verifyContent(version);
            copied.add(version);
        }
    }

    private void copy(Version version, Map<String, String> origin) throws IOException {
        try {
            if (version.isMarker()) {
                target.call(version.toKey("DELETE").headers(origin));
                return;
            }
            target.retrying(() -> {
                new ContentCopier(source, target, options, report).copy(version, origin, progress);
                return version;
            });
        } catch (RejectedException e) {
            // An attempt whose response was lost may have stored it, which the final check finds out.
            if (!e.is(target, 412)) throw e;
        }
    }

    private void updateSettings(Version version) throws IOException {
        Instant now = options.clock().instant();
        VersionSettings wanted = VersionSettings.of(source, version, source.call(version.request("HEAD")), now);
        VersionSettings current = VersionSettings.of(target, version, target.call(version.request("HEAD")), now);
        if (wanted.equals(current)) return;
        wanted.applyTo(target, version, current);
        report.add(Count.UPDATED, 1);
    }

    private void verifyContent(Version version) throws IOException {
        if (version.isMarker() || !options.verifies()) return;
        String expected = source.retrying(() -> ContentCopier.md5(source, version));
        String actual = target.retrying(() -> ContentCopier.md5(target, version));
        if (!expected.equals(actual))
            throw RejectedException.permanent(
                    target, "the content has MD5 " + actual + " in Kelp, but " + expected + " in the source");
    }

    /** Checks that Kelp lists the versions as the source does, and counts the copies that it lists. */
    private void check(List<Version> wanted, List<Version> present) {
        Set<Version> listed = new HashSet<>(present);
        for (Version version : wanted) {
            if (failed.contains(version)) continue;
            if (!listed.contains(version)) {
                fail(
                        version,
                        handled.contains(version)
                                ? "Kelp does not list it as it was copied"
                                : "the source lists it, but does not serve it");
            } else if (copied.contains(version)) {
                report.add(Count.COPIED, 1);
                report.add(Count.COPIED_BYTES, version.bytes());
            }
        }
        List<Version> expected = wanted.stream().filter(listed::contains).toList();
        if (!present.stream().filter(new HashSet<>(expected)::contains).toList().equals(expected))
            fail(expected.getLast(), "the versions of this object are in another order in Kelp");
    }

    private void fail(Version version, String reason) {
        failed.add(version);
        report.failed(version, reason);
    }

    /** Deletes a version, unless it was written to Kelp directly or imported from another source. */
    private boolean delete(Version version) throws IOException {
        try {
            target.call(
                    version.request("DELETE").header(Call.IMPORT, "true").header(Call.IMPORT_SOURCE, source.address()));
            return true;
        } catch (RejectedException e) {
            if (e.isTransient()) throw e;
            if (!e.is(target, 412)) report.failed("the deletion of " + version, e);
            return false;
        }
    }
}
