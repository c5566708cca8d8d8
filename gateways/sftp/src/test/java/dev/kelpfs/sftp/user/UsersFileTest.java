package dev.kelpfs.sftp.user;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.kelpfs.entry.EntryPath;
import dev.kelpfs.entry.SnapshotPaths;
import dev.kelpfs.nio.FilePermissions;
import dev.kelpfs.nio.FilePermissions.Use;
import dev.kelpfs.nio.FileUser;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class UsersFileTest {
    private static boolean allows(FileUser user, Use use, String path) {
        return user.permissions().allow(use, EntryPath.parse(path));
    }

    @Test
    void mostSpecificDirectoryWins() {
        FileUser user = UsersFile.parse("""
                [{"Username": "u", "Password": "pw", "HomeDir": "/data/u", "Uid": 7, "Gid": 8,
                  "Permissions": {"/data/u": ["*"], "/data/u/inbox": ["write", "list"]}}]""").find("u").orElseThrow().user();

        assertThat(user.home()).isEqualTo(EntryPath.parse("/data/u"));
        assertThat(user.uid()).isEqualTo(7);
        assertThat(user.gid()).isEqualTo(8);
        assertThat(allows(user, Use.DELETE, "/data/u/x")).isTrue();
        assertThat(allows(user, Use.WRITE, "/data/u/inbox/x")).isTrue();
        assertThat(allows(user, Use.READ, "/data/u/inbox/x")).isFalse();
        assertThat(allows(user, Use.READ, "/data/other")).isFalse();
        assertThat(allows(user, Use.SEE, "/data"))
                .as("ancestor of the home directory")
                .isTrue();
    }

    @Test
    void snapshotNeedsItsPermissionAndThatOfTheLivePath() {
        EntryPath snapshots = EntryPath.parse("/d/.snapshot");
        FilePermissions user = PathPermissions.parse(Map.of(
                        "/d",
                        List.of("read"),
                        "/d/both",
                        List.of("read", "snapshot"),
                        "/d/.snapshot/denied",
                        List.of(),
                        "/d/unreadable",
                        List.of("list", "snapshot")))
                .withLivePaths(path -> Optional.of(path)
                        .filter(each -> each.isWithin(snapshots))
                        .map(each -> SnapshotPaths.live(each, snapshots)));

        assertThat(Stream.of(
                                "/d/.snapshot/s/x",
                                "/d/.snapshot/s/both/x",
                                "/d/.snapshot/s/unreadable/x",
                                "/d/.snapshot/denied/both/x",
                                "/d/real/.snapshot/s/x")
                        .filter(path -> user.allow(Use.READ, EntryPath.parse(path))))
                .containsExactly("/d/.snapshot/s/both/x", "/d/real/.snapshot/s/x");
    }

    @Test
    void clusterCredentialsRequireFullPermission() {
        UsersFile users = UsersFile.parse("""
                [{"Username": "a", "HomeDir": "/"}, {"Username": "b", "HomeDir": "/", "Permissions": {"/": ["read", "list"]}},
                 {"Username": "c", "HomeDir": "/", "Permissions": {"/": ["*"]}}, {"Username": "d"}]""");

        assertThat(allows(users.find("a").orElseThrow().user(), Use.READ, "/etc/iam/identities/admin.json"))
                .isFalse();
        assertThat(allows(users.find("b").orElseThrow().user(), Use.READ, "/etc/iam/identities/admin.json"))
                .isFalse();
        assertThat(allows(users.find("c").orElseThrow().user(), Use.READ, "/etc/iam/identities/admin.json"))
                .isTrue();
        assertThat(users.find("d").orElseThrow().user().home()).isEqualTo(EntryPath.parse("/home/d"));
    }

    /** Covers moves and links of both single files and whole directory trees. */
    @Test
    void moveOrLinkCannotGrantReadAccess() {
        UsersFile users = UsersFile.parse("""
                [{"Username": "a", "HomeDir": "/"}, {"Username": "b", "HomeDir": "/", "Permissions": {"/": ["*"]}},
                 {"Username": "c", "HomeDir": "/d", "Permissions": {"/d": ["*"], "/d/in": ["write", "delete"]}}]""");
        FilePermissions everywhere = users.find("a").orElseThrow().user().permissions();
        FilePermissions administrator = users.find("b").orElseThrow().user().permissions();
        FilePermissions home = users.find("c").orElseThrow().user().permissions();

        assertThat(everywhere.allowTree(Use.DELETE, EntryPath.parse("/etc")))
                .as("contains credentials")
                .isFalse();
        assertThat(everywhere.allowNewPath(EntryPath.parse("/etc"), EntryPath.parse("/x")))
                .isFalse();
        assertThat(everywhere.allowTree(Use.WRITE, EntryPath.parse("/etc")))
                .as("a directory that could contain a new /etc/iam")
                .isFalse();
        assertThat(everywhere.allowTree(Use.DELETE, EntryPath.parse("/data"))).isTrue();
        assertThat(administrator.allowTree(Use.DELETE, EntryPath.parse("/etc"))).isTrue();
        assertThat(home.allowNewPath(EntryPath.parse("/d/in/x"), EntryPath.parse("/d/x")))
                .isFalse();
        assertThat(home.allowNewPath(EntryPath.parse("/d/in/x.part"), EntryPath.parse("/d/in/x")))
                .as("rename that completes an upload")
                .isTrue();
        assertThat(home.allowNewPath(EntryPath.parse("/d/x"), EntryPath.parse("/d/in/x")))
                .isTrue();
        assertThat(home.allowTree(Use.READ, EntryPath.parse("/d"))).isFalse();
    }

    @Test
    void errorIdentifiesUser() {
        assertThatThrownBy(() -> UsersFile.parse("""
                [{"Username": "u", "Permissions": {"/": ["reed"]}}]""")).hasMessageContainingAll("user u", "reed", "readwrite");
        assertThatThrownBy(() -> UsersFile.parse("""
                [{"Username": "u"}, {"Username": "u"}]""")).hasMessageContaining("duplicate user u");
        assertThatThrownBy(() -> UsersFile.parse("{}")).hasMessageContaining("expected a JSON list of users");
    }
}
