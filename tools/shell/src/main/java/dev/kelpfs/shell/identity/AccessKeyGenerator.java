package dev.kelpfs.shell.identity;

import dev.kelpfs.admin.CommandException;
import dev.kelpfs.identity.stored.CredentialGenerator;
import dev.kelpfs.shell.command.CommandRun;
import dev.kelpfs.wire.iam.Credential;
import java.util.random.RandomGenerator;

/** Generates access keys. */
final class AccessKeyGenerator {

    private AccessKeyGenerator() {}

    /** Returns the key given by the flags, or a random one if they are empty. */
    static Credential of(CommandRun run) throws CommandException {
        String id = run.flags().text("access_key");
        String secret = run.flags().text("secret_key");
        if (id.isEmpty() != secret.isEmpty())
            throw new CommandException("specify both -access_key and -secret_key, or neither");
        return id.isEmpty()
                ? random(run.admin().random())
                : Credential.newBuilder()
                        .setAccessKey(id)
                        .setSecretKey(secret)
                        .setStatus("Active")
                        .build();
    }

    static Credential random(RandomGenerator random) {
        CredentialGenerator generator = new CredentialGenerator(random);
        return Credential.newBuilder()
                .setAccessKey(generator.id("AKIA"))
                .setSecretKey(generator.secret())
                .setStatus("Active")
                .build();
    }
}
