package dev.kelpfs.nio;

import java.io.IOException;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.FileTime;
import java.nio.file.attribute.GroupPrincipal;
import java.nio.file.attribute.PosixFileAttributeView;
import java.nio.file.attribute.PosixFilePermission;
import java.nio.file.attribute.UserPrincipal;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Reads and updates the attributes of one path. Thread-safe.
 *
 * @param name the view name: {@code basic}, {@code owner} or {@code posix}
 */
record AttributeView(String name, KelpPath path, boolean followsLinks) implements PosixFileAttributeView {
    @Override
    public KelpFileAttributes readAttributes() throws IOException {
        return path.attributes(followsLinks);
    }

    /** Sets the modification and access times. The creation time is ignored, as on Unix. */
    @Override
    public void setTimes(@Nullable FileTime modified, @Nullable FileTime accessed, @Nullable FileTime created)
            throws IOException {
        path.session().change(path.entryPath(), followsLinks, AttributeChange.times(modified, accessed));
    }

    @Override
    public void setPermissions(Set<PosixFilePermission> permissions) throws IOException {
        set("permissions", permissions);
    }

    @Override
    public void setOwner(UserPrincipal owner) throws IOException {
        set("owner", owner);
    }

    @Override
    public void setGroup(GroupPrincipal group) throws IOException {
        set("group", group);
    }

    @Override
    public UserPrincipal getOwner() throws IOException {
        return readAttributes().owner();
    }

    void set(String attribute, Object value) throws IOException {
        if (!attribute.equals("size")) {
            path.session().change(path.entryPath(), followsLinks, AttributeChange.of(attribute, value));
            return;
        }
        try (KelpFileChannel file = path.session().open(path.entryPath(), Set.of(StandardOpenOption.WRITE), -1)) {
            file.setAttribute(attribute, value);
        }
    }
}
