package dev.kelpfs.shell.identity;

import dev.kelpfs.admin.CommandException;
import dev.kelpfs.shell.command.CommandRun;
import dev.kelpfs.wire.iam.Credential;
import java.util.random.RandomGenerator;

/** Generates access keys. */
final class AccessKeyGenerator {
    private static final String ID_ALPHABET = "ABCDEFGHIJKLMNOPQRSTUVWXYZ234567";
    private static final String SECRET_ALPHABET = "ABCDEFGHIJKLMNOPQRSTUVWXYZabcdefghijklmnopqrstuvwxyz0123456789";
    private static final int ID_LENGTH = 16;
    private static final int SECRET_LENGTH = 40;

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
        return Credential.newBuilder()
                .setAccessKey("AKIA" + text(ID_ALPHABET, ID_LENGTH, random))
                .setSecretKey(text(SECRET_ALPHABET, SECRET_LENGTH, random))
                .setStatus("Active")
                .build();
    }

    private static String text(String alphabet, int length, RandomGenerator random) {
        StringBuilder out = new StringBuilder(length);
        while (out.length() < length) out.append(alphabet.charAt(random.nextInt(alphabet.length())));
        return out.toString();
    }
}
