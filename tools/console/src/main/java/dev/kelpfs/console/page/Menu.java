package dev.kelpfs.console.page;

import java.util.List;

/** The main menu, in display order. A user sees an item if the {@link Page} with its first path is allowed. */
public enum Menu {
    BUCKETS(Group.STORAGE, "Buckets", Icon.BUCKET, "buckets|bucket|objects|objects-delete|object|versions|deleted"),
    TABLES(Group.STORAGE, "Tables", Icon.TABLE, "tables|table"),
    KEYS(Group.STORAGE, "Access keys", Icon.KEY, "keys|key-create|bucket-key-create"),
    USERS(Group.STORAGE, "Users", Icon.USERS, "users|user|groups|group|policies|policy|inline-policy|sessions"),
    RECOVERY(Group.STORAGE, "Recovery", Icon.HISTORY, "recovery|restore"),
    OVERVIEW(Group.CLUSTER, "Overview", Icon.GAUGE, ""),
    SERVERS(Group.CLUSTER, "Servers", Icon.SERVER, "servers|flags"),
    VOLUMES(Group.CLUSTER, "Volumes", Icon.LAYERS, "volumes"),
    REPAIRS(Group.CLUSTER, "Repairs", Icon.WRENCH, "repairs"),
    REPLICATION(Group.CLUSTER, "Replication", Icon.REPEAT, "replication"),
    EVENTS(Group.CLUSTER, "Events", Icon.LIST, "events"),
    DIAGNOSTICS(Group.CLUSTER, "Write diagnostics", Icon.PULSE, "diagnostics");

    /** A heading in the menu. */
    public enum Group {
        STORAGE("Storage"),
        CLUSTER("Cluster");

        private final String title;

        Group(String title) {
            this.title = title;
        }

        public String title() {
            return title;
        }
    }

    private final Group group;
    private final String title;
    private final Icon icon;

    /** The paths of the pages that belong to the item, separated by {@code |}. */
    private final String paths;

    Menu(Group group, String title, Icon icon, String paths) {
        this.group = group;
        this.title = title;
        this.icon = icon;
        this.paths = paths;
    }

    public Group group() {
        return group;
    }

    public String title() {
        return title;
    }

    public Icon icon() {
        return icon;
    }

    public String link() {
        return path().isEmpty() ? "./" : path();
    }

    String path() {
        return paths.split("\\|")[0];
    }

    boolean includes(String page) {
        return List.of(paths.split("\\|")).contains(page);
    }
}
