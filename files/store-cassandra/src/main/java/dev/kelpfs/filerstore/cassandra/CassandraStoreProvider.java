package dev.kelpfs.filerstore.cassandra;

import dev.kelpfs.core.config.ConfigurationException;
import dev.kelpfs.filerstore.FilerStore;
import dev.kelpfs.filerstore.FilerStoreProvider;
import dev.kelpfs.filerstore.StoreSettings;
import dev.kelpfs.filerstore.UnlistedDirectories;
import java.io.IOException;
import java.util.Set;

/** Opens Cassandra for the {@code cassandra2} section and the older {@code cassandra} section. */
public final class CassandraStoreProvider implements FilerStoreProvider {
    @Override
    public Set<String> types() {
        return Set.of("cassandra", "cassandra2");
    }

    @Override
    public FilerStore open(StoreSettings settings) throws ConfigurationException, IOException {
        CassandraSession session = CassandraSession.open(settings);
        try {
            UnlistedDirectories unlisted = UnlistedDirectories.of(settings);
            return new CassandraStore(
                    session, CassandraTable.open(session, settings.type().equals("cassandra2"), unlisted), unlisted);
        } catch (IOException | RuntimeException e) {
            session.close();
            throw e;
        }
    }
}
