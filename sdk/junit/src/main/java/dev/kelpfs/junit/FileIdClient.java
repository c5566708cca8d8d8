package dev.kelpfs.junit;

import dev.kelpfs.client.ClientOptions;
import dev.kelpfs.client.KelpClient;
import dev.kelpfs.core.ServerAddress;
import dev.kelpfs.embedded.EmbeddedKelp;

/** Creates clients that access files by id. A separate class because they are an optional dependency. */
final class FileIdClient {
    private FileIdClient() {}

    static KelpClient of(EmbeddedKelp kelp) {
        return KelpClient.connect(ClientOptions.of(ServerAddress.parse(kelp.master())));
    }
}
