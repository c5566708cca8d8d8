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
class RulesTest {
    /** Regex that selects the cells to run, such as {@code WRITE_ONCE .* HTTP}. */
    private static final String CELLS = System.getProperty("kelp.cells", ".*");

    @Test
    void everyRuleHoldsAtEveryDoor() throws Exception {
        SyncCount syncs = new SyncCount(RealDisk.create());
        try (TestDirectory directory = TestDirectory.create("rules"); RuledCluster cluster = new RuledCluster(directory, syncs)) {
            List<Cell> cells = new ArrayList<>();
            for (Door door : cluster.doors()) {
                for (Rule rule : Rule.values()) {
                    if (!rule.holdsAt(door)) continue;
                    for (Operation operation : EnumSet.complementOf(EnumSet.copyOf(door.lacks()))) {
                        Cell cell = new Cell(rule, door, operation);
                        if (cell.toString().matches(CELLS)) cells.add(cell);
                    }
                }
            }
            RuledFiles files = new RuledFiles(cluster);
            files.prepare(cells);
            Results results = new Results(cluster, files);
            List<String> wrong = new ArrayList<>();
            for (Cell cell : cells) {
                long before = syncs.count();
                String problem = run(files, cell, results);
                boolean mustSync = cell.rule() == Rule.SYNCED
                        && cell.operation().to.startsWith(Cell.RULED) && cell.operation().storesData();
                if (problem.isEmpty() && mustSync && syncs.count() == before) problem = "was not synced";
                if (!problem.isEmpty()) wrong.add(cell + ": " + problem);
            }
            wrong.addAll(results.wrong());
            assertThat(wrong).as("violations in %d cells", cells.size()).isEmpty();
        }
    }

    /**
     * Runs one cell.
     *
     * @return the violation, or an empty string if there is none
     */
    private static String run(RuledFiles files, Cell cell, Results results) throws Exception {
        Operation operation = cell.operation();
        Map<String, Entry> old = cell.rule() == Rule.KEPT_DATA ? files.in(cell) : Map.of();
        String refusal = "";
        try {
            String from = operation.from.isEmpty() ? "" : cell.directory() + operation.from;
            String to = operation.to.isEmpty() ? "" : cell.directory() + operation.to;
            cell.door().run(operation, from, to);
        } catch (RefusedException refused) {
            refusal = refused.getMessage();
        } catch (IOException | RuntimeException failed) {
            return "failed: " + failed;
        }
        boolean isRefused = !refusal.isEmpty();
        boolean isExpected = isRefused != cell.isAllowed() || cell.mayBeRefused();
        if (isRefused && !isExpected) return "rejected, " + refusal;
        if (cell.rule() == Rule.OTHER_NAME && !files.isUnchangedElsewhere(cell)) return "modified a hard link to a write-once file";
        Map<String, Entry> now = files.in(cell);
        Map<String, String> found = new TreeMap<>();
        for (String path : now.keySet()) found.put(path, files.content(now.get(path)));
        Map<String, String> before = Cell.filesBefore();
        boolean isRight = found.equals(isRefused ? before : operation.apply(before));
        if (!isRight || !isExpected) return (isRefused ? "rejected" : "succeeded") + ", and the files are " + found;
        if (!isRefused) results.add(cell, old, now);
        return "";
    }

    @Test
    void everyOperationOfS3HasItsCells() {
        assertThat(Stream.of(S3Operation.values()).filter(S3Operation::isRequest)
                .filter(each -> each.action() == ActionKind.WRITE && !each.name().contains("BUCKET")))
                .containsExactlyInAnyOrderElementsOf(Stream.concat(S3Door.OPERATIONS.stream(), S3Door.OF_ATTRIBUTES.stream()).toList());
    }

    @Test
    void everyRuleOfPathsHasItsCells() {
        assertThat(FilerConf.PathConf.getDescriptor().getFields()).extracting(FieldDescriptor::getName).containsExactlyInAnyOrderElementsOf(
                Stream.concat(Stream.of("location_prefix"), Stream.of(Rule.values()).flatMap(rule -> rule.fields.stream())).toList());
    }
}
