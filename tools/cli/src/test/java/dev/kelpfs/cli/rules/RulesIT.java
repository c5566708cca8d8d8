package dev.kelpfs.cli.rules;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.Descriptors.FieldDescriptor;
import dev.kelpfs.disk.real.RealDisk;
import dev.kelpfs.identity.ActionKind;
import dev.kelpfs.s3.operation.S3Operation;
import dev.kelpfs.testkit.TestDirectory;
import dev.kelpfs.wire.filer.Entry;
import dev.kelpfs.wire.filer.FilerConf;
import java.io.IOException;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/**
 * Tests that every rule is enforced for every {@link Operation} through every {@link ProtocolAdapter}. A rejected
 * operation must change nothing, and a successful one must take full effect. A new rule, operation or protocol fails
 * the test until it is added to the matrix.
 */
class RulesIT {
    /** Regex that selects the cells to run, such as {@code WRITE_ONCE .* HTTP}. */
    private static final String CELLS = System.getProperty("kelp.cells", ".*");

    @Test
    void enforcesEveryRuleOnEveryProtocol() throws Exception {
        SyncCountingDisk syncs = new SyncCountingDisk(RealDisk.create());
        try (TestDirectory directory = TestDirectory.create("rules");
                AllProtocolsCluster cluster = new AllProtocolsCluster(directory, syncs)) {
            List<Cell> cells = new ArrayList<>();
            for (ProtocolAdapter protocol : cluster.protocols()) {
                for (Rule rule : Rule.values()) {
                    if (!rule.appliesTo(protocol)) continue;
                    for (Operation operation : EnumSet.complementOf(EnumSet.copyOf(protocol.unsupported()))) {
                        Cell cell = new Cell(rule, protocol, operation);
                        if (cell.toString().matches(CELLS)) cells.add(cell);
                    }
                }
            }
            CellFiles files = new CellFiles(cluster);
            files.prepare(cells);
            RuleEffects results = new RuleEffects(cluster, files);
            List<String> violations = new ArrayList<>();
            for (Cell cell : cells) {
                long before = syncs.count();
                String problem = run(files, cell, results);
                boolean mustSync = cell.rule() == Rule.SYNCED
                        && cell.operation().to.startsWith(Cell.RULE_PREFIX)
                        && cell.operation().storesData();
                if (problem.isEmpty() && mustSync && syncs.count() == before) problem = "was not synced";
                if (!problem.isEmpty()) violations.add(cell + ": " + problem);
            }
            violations.addAll(results.violations());
            assertThat(violations).as("violations in %d cells", cells.size()).isEmpty();
        }
    }

    /**
     * Runs one cell.
     *
     * @return the violation, or an empty string if there is none
     */
    private static String run(CellFiles files, Cell cell, RuleEffects results) throws Exception {
        Operation operation = cell.operation();
        Map<String, Entry> old = cell.rule() == Rule.KEPT_DATA ? files.in(cell) : Map.of();
        String rejection = "";
        try {
            String from = operation.from.isEmpty() ? "" : cell.directory() + operation.from;
            String to = operation.to.isEmpty() ? "" : cell.directory() + operation.to;
            cell.protocol().run(operation, from, to);
        } catch (RejectedException e) {
            rejection = e.getMessage();
        } catch (IOException | RuntimeException e) {
            return "failed: " + e;
        }
        boolean isRejected = !rejection.isEmpty();
        boolean isExpected = isRejected != cell.isAllowed() || cell.mayBeRejected();
        if (isRejected && !isExpected) return "rejected, " + rejection;
        if (cell.rule() == Rule.OTHER_NAME && !files.isLinkUnchanged(cell))
            return "modified a hard link to a write-once file";
        Map<String, Entry> now = files.in(cell);
        Map<String, String> found = new TreeMap<>();
        for (String path : now.keySet()) found.put(path, files.content(now.get(path)));
        Map<String, String> before = Cell.filesBefore();
        boolean filesMatch = found.equals(isRejected ? before : operation.apply(before));
        if (!filesMatch || !isExpected) return (isRejected ? "rejected" : "succeeded") + ", and the files are " + found;
        if (!isRejected) results.add(cell, old, now);
        return "";
    }

    @Test
    void coversEveryS3WriteOperation() {
        assertThat(Stream.of(S3Operation.values())
                        .filter(S3Operation::isRequest)
                        .filter(each -> each.action() == ActionKind.WRITE
                                && !each.name().contains("BUCKET")))
                .containsExactlyInAnyOrderElementsOf(
                        Stream.concat(S3Adapter.OPERATIONS.stream(), S3Adapter.ATTRIBUTE_OPERATIONS.stream())
                                .toList());
    }

    @Test
    void coversEveryPathRuleField() {
        assertThat(FilerConf.PathConf.getDescriptor().getFields())
                .extracting(FieldDescriptor::getName)
                .containsExactlyInAnyOrderElementsOf(Stream.concat(
                                Stream.of("location_prefix"),
                                Stream.of(Rule.values()).flatMap(rule -> rule.fields.stream()))
                        .toList());
    }
}
