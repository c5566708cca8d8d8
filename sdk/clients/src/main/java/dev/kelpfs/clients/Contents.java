package dev.kelpfs.clients;

import dev.kelpfs.client.KelpClient;
import dev.kelpfs.filerclient.FilerClient;
import dev.kelpfs.nio.KelpFileSystemProvider;
import java.util.List;

/** Entry points that applications use. The build strips everything that is not reachable from them. */
final class Contents {
    static final List<Class<?>> CLIENTS = List.of(KelpClient.class, FilerClient.class, KelpFileSystemProvider.class);

    private Contents() {}
}
