package dev.kelpfs.sftp.tree;

import java.io.IOException;
import java.nio.file.attribute.FileTime;
import java.nio.file.attribute.GroupPrincipal;
import java.nio.file.attribute.PosixFileAttributeView;
import java.nio.file.attribute.PosixFileAttributes;
import java.nio.file.attribute.PosixFilePermission;
import java.nio.file.attribute.UserPrincipal;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** Reads and changes the attributes of one path. */
record TreeAttributeView(TreePath path, boolean followsLinks) implements PosixFileAttributeView {
    void change(String name, @Nullable Object value) throws IOException {
        if (value == null) return;
        path.getFileSystem().files().change(path.entryPath(), followsLinks, AttributeChange.of(name, value));
    }

    @Override
    public String name() {
        return "posix";
    }

    @Override
    public PosixFileAttributes readAttributes() throws IOException {
        return TreeProvider.attributes(path, followsLinks);
    }

    @Override
    public void setTimes(@Nullable FileTime modified, @Nullable FileTime accessed, @Nullable FileTime created)
            throws IOException {
        change("lastModifiedTime", modified);
        change("lastAccessTime", accessed);
        change("creationTime", created);
    }

    @Override
    public void setPermissions(Set<PosixFilePermission> permissions) throws IOException {
        change("permissions", permissions);
    }

    @Override
    public UserPrincipal getOwner() throws IOException {
        return readAttributes().owner();
    }

    @Override
    public void setOwner(UserPrincipal owner) throws IOException {
        change("owner", owner);
    }

    @Override
    public void setGroup(GroupPrincipal group) throws IOException {
        change("group", group);
    }
}
