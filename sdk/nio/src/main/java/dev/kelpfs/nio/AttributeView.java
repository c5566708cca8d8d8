package dev.kelpfs.nio;

import dev.kelpfs.wire.kelp.EntryModification;
import java.io.IOException;
import java.nio.file.LinkOption;
import java.nio.file.attribute.FileTime;
import java.nio.file.attribute.GroupPrincipal;
import java.nio.file.attribute.PosixFileAttributeView;
import java.nio.file.attribute.PosixFilePermission;
import java.nio.file.attribute.UserPrincipal;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** Reads and updates the attributes of one path. Thread-safe. */
final class AttributeView implements PosixFileAttributeView {
    private static final int PERMISSIONS = 0777;

    private final String name;
    private final KelpPath path;
    private final LinkOption[] options;

    /**
     * Creates a view.
     *
     * @param name the view name: {@code basic}, {@code owner} or {@code posix}
     */
    AttributeView(String name, KelpPath path, LinkOption... options) {
        this.name = name;
        this.path = path;
        this.options = options.clone();
    }

    @Override
    public String name() {
        return name;
    }

    @Override
    public KelpFileAttributes readAttributes() throws IOException {
        return path.getFileSystem().provider().attributes(path, options);
    }

    /** Sets the modification and access times. The creation time is ignored, as on Unix. */
    @Override
    public void setTimes(@Nullable FileTime modified, @Nullable FileTime accessed, @Nullable FileTime created)
            throws IOException {
        if (modified == null && accessed == null) return;
        change(modification -> {
            if (modified != null) modification.setModifiedNs(modified.to(TimeUnit.NANOSECONDS));
            if (accessed != null) modification.setAccessedNs(accessed.to(TimeUnit.NANOSECONDS));
        });
    }

    @Override
    public void setPermissions(Set<PosixFilePermission> permissions) throws IOException {
        int kind = readAttributes().entry().getAttributes().getFileMode() & ~PERMISSIONS;
        change(modification -> modification.setFileMode(kind | KelpFileAttributes.mode(permissions)));
    }

    @Override
    public void setOwner(UserPrincipal owner) throws IOException {
        int id = Owner.id(owner);
        change(modification -> modification.setUid(id));
    }

    @Override
    public void setGroup(GroupPrincipal group) throws IOException {
        int id = Owner.id(group);
        change(modification -> modification.setGid(id));
    }

    @Override
    public UserPrincipal getOwner() throws IOException {
        return readAttributes().owner();
    }

    private void change(Consumer<EntryModification.Builder> change) throws IOException {
        EntryModification.Builder modification = EntryModification.newBuilder()
                .setPath(path.getFileSystem().provider().target(path, options).remote());
        change.accept(modification);
        path.getFileSystem().files().modify(modification.build());
    }
}
