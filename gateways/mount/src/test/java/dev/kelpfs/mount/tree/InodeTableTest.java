package dev.kelpfs.mount.tree;

import static org.assertj.core.api.Assertions.assertThat;

import dev.kelpfs.entry.EntryPath;
import dev.kelpfs.mount.kernel.FileAttributes;
import org.junit.jupiter.api.Test;

class InodeTableTest {
    private static final int DIRECTORY = 0040755;
    private static final int FILE = 0100644;

    private final InodeTable nodes = new InodeTable("/top", attributes(1, DIRECTORY, 2), 0);

    private static FileAttributes attributes(long inode, int mode, int links) {
        return new FileAttributes(inode, mode, links, 0, 0, 0, 0, 0, 0, 0, 0, true);
    }

    private Inode lookup(Inode directory, String name, long inode, int mode) {
        return nodes.lookup(directory, name, attributes(inode, mode, mode == FILE ? 1 : 2));
    }

    @Test
    void pathFollowsAncestorRenames() {
        Inode one = lookup(nodes.root(), "one", 2, DIRECTORY);
        Inode two = lookup(nodes.root(), "two", 3, DIRECTORY);
        Inode file = lookup(one, "file", 4, FILE);
        assertThat(nodes.path(file)).hasValue(EntryPath.parse("/top/one/file"));
        nodes.move(nodes.root(), "one", two, "moved");
        assertThat(nodes.path(file)).hasValue(EntryPath.parse("/top/two/moved/file"));
        assertThat(nodes.find("/top/two/moved/file")).hasValue(file);
        assertThat(nodes.find("/top/one")).isEmpty();
        assertThat(nodes.find("/topmost")).isEmpty();
        nodes.remove(nodes.root(), "two");
        assertThat(nodes.path(file)).isEmpty();
    }

    @Test
    void hardLinksShareNode() {
        Inode first = lookup(nodes.root(), "first", 5, FILE);
        nodes.markHardLinked(first);
        Inode second = nodes.lookup(nodes.root(), "second", attributes(5, FILE, 2));
        assertThat(second).isSameAs(first);
        nodes.remove(nodes.root(), "first");
        assertThat(nodes.path(first)).hasValue(EntryPath.parse("/top/second"));
        nodes.remove(nodes.root(), "second");
        assertThat(nodes.path(first)).isEmpty();
    }

    @Test
    void replacedFileGetsNewNode() {
        Inode old = lookup(nodes.root(), "name", 6, FILE);
        Inode replacing = lookup(nodes.root(), "name", 7, FILE);
        assertThat(replacing).isNotSameAs(old);
        assertThat(nodes.path(old)).isEmpty();
        assertThat(nodes.path(replacing)).hasValue(EntryPath.parse("/top/name"));
    }

    @Test
    void dropsForgottenNodes() {
        Inode directory = lookup(nodes.root(), "directory", 8, DIRECTORY);
        for (int i = 0; i < 5000; i++) lookup(directory, "file" + i, 100 + i, FILE);
        Inode last = lookup(directory, "file4999", 5099, FILE);
        assertThat(nodes.size()).isEqualTo(5002);
        nodes.forget(directory.id(), 1);
        assertThat(nodes.path(last))
                .as("a directory is retained while it has known children")
                .hasValue(EntryPath.parse("/top/directory/file4999"));
        for (int i = 0; i < 5000; i++) {
            Inode file = nodes.find(directory, "file" + i).orElseThrow();
            nodes.forget(file.id(), file == last ? 2 : 1);
        }
        assertThat(nodes.size()).isEqualTo(1);
    }

    /** A process that has the file open keeps writing to it. */
    @Test
    void remoteRenameKeepsNodeRegardlessOfEventOrder() {
        Inode open = lookup(nodes.root(), "a", 1, FILE);
        Inode found = lookup(nodes.root(), "b", 1, FILE);
        nodes.moveFile(nodes.root(), "a", nodes.root(), "b", 1);
        assertThat(nodes.path(open)).contains(EntryPath.parse("/top/b"));
        assertThat(nodes.path(found)).contains(EntryPath.parse("/top/b"));
        assertThat(nodes.find(nodes.root(), "b")).contains(open);

        Inode newer = lookup(nodes.root(), "b", 2, FILE);
        assertThat(nodes.path(open)).as("its name now refers to another file").isEmpty();
        nodes.moveFile(nodes.root(), "b", nodes.root(), "c", 1);
        assertThat(nodes.path(open)).contains(EntryPath.parse("/top/c"));
        assertThat(nodes.find(nodes.root(), "b"))
                .as("a late event does not take the name from the newer file")
                .contains(newer);
    }
}
