package dev.kelpfs.cli.rules;

import com.google.protobuf.ByteString;
import dev.kelpfs.chunks.WriteSpec;
import dev.kelpfs.core.Md5;
import dev.kelpfs.entry.EntryMode;
import dev.kelpfs.entry.EntryPath;
import dev.kelpfs.entry.LockAttributes;
import dev.kelpfs.entry.NameRange;
import dev.kelpfs.filesystem.FileTree;
import dev.kelpfs.filesystem.local.LocalFileTree;
import dev.kelpfs.wire.filer.Entry;
import dev.kelpfs.wire.filer.FuseAttributes;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Creates and inspects the files of all cells directly in the filer. */
final class CellFiles {
    private static final EntryPath RULES = EntryPath.parse("/etc/seaweedfs/filer.conf");
    /** Rules that would prevent the cells' files from being created. */
    private static final Set<Rule> BLOCKING_RULES = Set.of(Rule.READ_ONLY, Rule.SHORT_NAMES);

    private static final int WRITERS = 4;
    private static final String WORM_DIRECTORY = "/buckets/table/fixed/";
    /** The file in a cell that is hard-linked into the write-once directory. */
    private static final String LINKED = Cell.RULE_PREFIX + "old";
    /** Suffix of every hard link id. */
    private static final ByteString LINK_ID_SUFFIX = ByteString.copyFrom(new byte[] {1});

    private static final String POLICY = """
            {"Statement": {"Effect": "Deny", "Principal": "*", "Action": ["s3:PutObject", "s3:DeleteObject"],
              "Resource": "arn:aws:s3:::table/BUCKET_POLICY/*/a/in/*"}}""";

    private final FileTree files;

    CellFiles(AllProtocolsCluster cluster) {
        this.files = new LocalFileTree(cluster.servers().files().stored());
    }

    /** Creates the files of all cells, in the state that the rules give them. */
    void prepare(List<Cell> cells) throws Exception {
        put(
                EntryPath.parse("/buckets/table"),
                bucket().putExtended("s3-bucket-policy", ByteString.copyFromUtf8(POLICY))
                        .build());
        put(EntryPath.parse("/buckets/full"), bucket().build());
        put(
                EntryPath.parse("/buckets/locked"),
                bucket().putExtended("Seaweed-X-Amz-Object-Lock-Enabled", ByteString.copyFromUtf8("true"))
                        .build());
        setRules(cells.stream()
                .filter(cell -> !BLOCKING_RULES.contains(cell.rule()))
                .toList());
        try (ExecutorService threads = Executors.newFixedThreadPool(WRITERS)) {
            List<Future<Cell>> all = new ArrayList<>();
            for (Cell cell : cells) {
                all.add(threads.submit(() -> {
                    for (Map.Entry<String, String> file : Cell.filesBefore().entrySet())
                        store(cell, file.getKey(), file.getValue());
                    return cell;
                }));
            }
            for (Future<Cell> each : all) each.get();
        }
        List<Cell> linked =
                cells.stream().filter(cell -> cell.rule() == Rule.OTHER_NAME).toList();
        for (Cell cell : linked) link(cell);
        setRules(cells, "{\"locationPrefix\": \"" + WORM_DIRECTORY + "\", \"worm\": true}");
        for (Cell cell : linked)
            change(linkPath(cell), file -> file.getAttributesBuilder().setFileMode(0444));
        put(EntryPath.parse("/buckets/full"), bucket().setQuota(1).build());
    }

    /** Returns the path of the cell's hard link in the write-once directory. */
    private static EntryPath linkPath(Cell cell) {
        return EntryPath.parse(WORM_DIRECTORY + cell.protocol().name() + "/" + cell.operation());
    }

    private void link(Cell cell) throws IOException {
        EntryPath path = EntryPath.parse(cell.directory() + LINKED);
        ByteString id = ByteString.copyFrom(Md5.of(path.toString().getBytes(StandardCharsets.UTF_8)))
                .concat(LINK_ID_SUFFIX);
        put(linkPath(cell), change(path, file -> file.setHardLinkId(id).setHardLinkCounter(2)));
    }

    /** Returns whether the file, accessed through its hard link, still has its content and write-once protection. */
    boolean isLinkUnchanged(Cell cell) throws IOException {
        Entry file = files.find(linkPath(cell)).orElseThrow();
        return content(file).equals(Cell.filesBefore().get(LINKED)) && file.getWormEnforcedAtTsNs() > 0;
    }

    private Entry change(EntryPath path, Consumer<Entry.Builder> edit) throws IOException {
        return files.change(List.of(path), changes -> {
            Entry.Builder file = changes.find(path).orElseThrow().toBuilder();
            edit.accept(file);
            changes.put(path, file.build());
            return file.build();
        });
    }

    private static Entry.Builder bucket() {
        return Entry.newBuilder()
                .setIsDirectory(true)
                .setAttributes(FuseAttributes.newBuilder().setFileMode(EntryMode.DIRECTORY | 0770));
    }

    private void store(Cell cell, String file, String content) throws IOException {
        Entry.Builder entry = Entry.newBuilder();
        if (cell.rule() == Rule.OBJECT_LOCK && file.startsWith(Cell.RULE_PREFIX)) {
            entry.putExtended(LockAttributes.HOLD, ByteString.copyFromUtf8("ON"));
        }
        store(EntryPath.parse(cell.directory() + file), content, entry);
    }

    Entry store(EntryPath path, String content, Entry.Builder attributes) throws IOException {
        byte[] bytes = content.getBytes(StandardCharsets.UTF_8);
        long now = Instant.now().getEpochSecond();
        return files.write(
                path,
                new ByteArrayInputStream(bytes),
                WriteSpec.of("", bytes.length),
                written -> attributes
                        .addAllChunks(written.chunks())
                        .setAttributes(FuseAttributes.newBuilder()
                                .setFileMode(0644)
                                .setFileSize(bytes.length)
                                .setMd5(written.md5())
                                .setMtime(now)
                                .setCrtime(now))
                        .build(),
                entry -> put(path, entry));
    }

    void delete(EntryPath path) throws IOException {
        files.change(List.of(path), changes -> {
            changes.delete(path);
            return path;
        });
    }

    private Entry put(EntryPath path, Entry entry) throws IOException {
        return files.change(List.of(path), changes -> {
            changes.put(path, entry);
            return entry;
        });
    }

    /**
     * Writes the path rules for the given cells.
     *
     * @param more additional rules as JSON
     */
    private void setRules(List<Cell> cells, String... more) throws IOException {
        Stream<String> cellRules = cells.stream()
                .filter(cell -> !cell.rule().json.isEmpty())
                .map(cell -> "{\"locationPrefix\": \"" + cell.directory() + Cell.RULE_PREFIX + "\", " + cell.rule().json
                        + "}");
        String rules = Stream.concat(cellRules, Stream.of(more))
                .collect(Collectors.joining(",\n", "{\"version\": 1, \"locations\": [", "]}"));
        put(
                RULES,
                Entry.newBuilder()
                        .setContent(ByteString.copyFromUtf8(rules))
                        .setAttributes(
                                FuseAttributes.newBuilder().setFileMode(0644).setFileSize(rules.length()))
                        .build());
    }

    String content(Entry entry) throws IOException {
        try (InputStream in = files.open(entry, 0, entry.getAttributes().getFileSize())) {
            return new String(in.readAllBytes(), StandardCharsets.UTF_8);
        }
    }

    /** Returns a cell's files by relative path. */
    Map<String, Entry> in(Cell cell) throws IOException {
        Map<String, Entry> found = new TreeMap<>();
        list(EntryPath.parse(cell.directory().substring(0, cell.directory().length() - 1)), "", found);
        return found;
    }

    private void list(EntryPath directory, String prefix, Map<String, Entry> found) throws IOException {
        List<String> directories = new ArrayList<>();
        files.list(directory, NameRange.ALL, entry -> {
            if (EntryMode.isDirectory(entry)) directories.add(entry.getName());
            else found.put(prefix + entry.getName(), entry);
            return true;
        });
        for (String name : directories) list(directory.child(name), prefix + name + "/", found);
    }
}
