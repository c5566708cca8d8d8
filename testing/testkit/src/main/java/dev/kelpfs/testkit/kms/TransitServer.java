package dev.kelpfs.testkit.kms;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.Objects.requireNonNull;

import com.google.gson.JsonArray;
import com.google.gson.JsonObject;
import com.google.gson.JsonParser;
import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.security.GeneralSecurityException;
import java.security.SecureRandom;
import java.util.Arrays;
import java.util.Base64;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Executors;
import java.util.concurrent.atomic.AtomicInteger;
import javax.crypto.Cipher;
import javax.crypto.spec.GCMParameterSpec;
import javax.crypto.spec.SecretKeySpec;

/**
 * A fake OpenBao transit engine that implements the calls that gateways use. Supports versioned keys that never leave
 * the server, revocable AppRole tokens, and sealing. Thread-safe.
 */
public final class TransitServer implements AutoCloseable {
    private static final int NONCE_BYTES = 12;

    private final SecureRandom random = new SecureRandom();
    private final HttpServer server;
    /** Versions of each key, oldest first. */
    private final Map<String, List<byte[]>> keys = new ConcurrentHashMap<>();

    private final Set<String> tokens = ConcurrentHashMap.newKeySet();
    private final List<String> dataKeys = new CopyOnWriteArrayList<>();
    private final AtomicInteger calls = new AtomicInteger();
    private final AtomicInteger sealedCalls = new AtomicInteger();
    private final Map<String, Integer> minVersions = new ConcurrentHashMap<>();

    /** An error response. */
    private static final class ErrorResponse extends Exception {
        private static final long serialVersionUID = 1L;
        private final int status;

        ErrorResponse(int status, String message) {
            super(message);
            this.status = status;
        }
    }

    /**
     * Starts the server.
     *
     * @param names names of the keys to create; access is denied to keys whose name starts with {@code secret}
     */
    public TransitServer(String... names) throws IOException {
        for (String name : names) rotate(name);
        server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        server.setExecutor(Executors.newVirtualThreadPerTaskExecutor());
        server.createContext("/v1/", this::reply);
        server.start();
    }

    /** Returns the {@code security.toml} settings for this server, as environment variables. */
    public Map<String, String> settings() {
        return Map.of(
                "WEED_KMS_DEFAULT_PROVIDER",
                "bao",
                "WEED_KMS_PROVIDERS_BAO_TYPE",
                "openbao",
                "WEED_KMS_PROVIDERS_BAO_ADDRESS",
                "http://127.0.0.1:" + server.getAddress().getPort(),
                "WEED_KMS_PROVIDERS_BAO_ROLE_ID",
                "kelp",
                "WEED_KMS_PROVIDERS_BAO_SECRET_ID",
                "open sesame",
                // Use a long timeout, so that tests do not fail on a busy machine.
                "WEED_KMS_PROVIDERS_BAO_REQUEST_TIMEOUT",
                "60");
    }

    /** Adds a version to a key, creating the key if necessary. */
    public void rotate(String name) {
        byte[] key = new byte[32];
        random.nextBytes(key);
        keys.computeIfAbsent(name, unknown -> new CopyOnWriteArrayList<>()).add(key);
    }

    /** Permanently deletes a key and all its versions. */
    public void delete(String name) {
        keys.remove(name);
    }

    /** Rejects decryption of data that was encrypted with an older key version. */
    public void rejectVersionsBelow(String name, int version) {
        minVersions.put(name, version);
    }

    /** Makes the next {@code count} calls fail as if the server were sealed. */
    public void seal(int count) {
        sealedCalls.set(count);
    }

    /** Revokes all tokens, forcing clients to log in again. */
    public void revokeTokens() {
        tokens.clear();
    }

    /** Returns the generated data keys, in Base64. */
    public List<String> plaintextKeys() {
        return List.copyOf(dataKeys);
    }

    /** Returns the number of calls that used a key. */
    public int calls() {
        return calls.get();
    }

    /** Encrypts with the latest version of a key. */
    public String encrypt(String name, byte[] plain) throws GeneralSecurityException {
        List<byte[]> versions = requireNonNull(keys.get(name));
        byte[] nonce = new byte[NONCE_BYTES];
        random.nextBytes(nonce);
        byte[] sealed = cipher(Cipher.ENCRYPT_MODE, versions.getLast(), nonce).doFinal(plain);
        byte[] all = Arrays.copyOf(nonce, NONCE_BYTES + sealed.length);
        System.arraycopy(sealed, 0, all, NONCE_BYTES, sealed.length);
        return "vault:v" + versions.size() + ":" + Base64.getEncoder().encodeToString(all);
    }

    private byte[] decrypt(String name, String ciphertext) throws ErrorResponse {
        String[] parts = ciphertext.split(":", 3);
        int version = Integer.parseInt(parts[1].substring(1));
        if (version < minVersions.getOrDefault(name, 1)) {
            throw new ErrorResponse(400, "ciphertext or signature version is disallowed by policy (too old)");
        }
        byte[] all = Base64.getDecoder().decode(parts[2]);
        try {
            return cipher(
                            Cipher.DECRYPT_MODE,
                            requireNonNull(keys.get(name)).get(version - 1),
                            Arrays.copyOf(all, NONCE_BYTES))
                    .doFinal(all, NONCE_BYTES, all.length - NONCE_BYTES);
        } catch (GeneralSecurityException e) {
            throw new ErrorResponse(400, "cipher: message authentication failed");
        }
    }

    private static Cipher cipher(int mode, byte[] key, byte[] nonce) throws GeneralSecurityException {
        Cipher cipher = Cipher.getInstance("AES/GCM/NoPadding");
        cipher.init(mode, new SecretKeySpec(key, "AES"), new GCMParameterSpec(128, nonce));
        return cipher;
    }

    private void reply(HttpExchange exchange) throws IOException {
        int status = 200;
        JsonObject reply = new JsonObject();
        try {
            String body = new String(exchange.getRequestBody().readAllBytes(), UTF_8);
            JsonObject request = body.isEmpty()
                    ? new JsonObject()
                    : JsonParser.parseString(body).getAsJsonObject();
            String token = Optional.ofNullable(exchange.getRequestHeaders().getFirst("X-Vault-Token"))
                    .orElse("");
            reply(exchange.getRequestURI().getPath().substring("/v1/".length()), token, request, reply);
        } catch (ErrorResponse e) {
            status = e.status;
            JsonArray errors = new JsonArray();
            errors.add(e.getMessage());
            reply.add("errors", errors);
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException(e);
        }
        byte[] bytes = reply.toString().getBytes(UTF_8);
        exchange.sendResponseHeaders(status, bytes.length);
        exchange.getResponseBody().write(bytes);
        exchange.close();
    }

    private void reply(String path, String token, JsonObject request, JsonObject reply)
            throws ErrorResponse, GeneralSecurityException {
        if (sealedCalls.getAndUpdate(left -> Math.max(0, left - 1)) > 0)
            throw new ErrorResponse(503, "Vault is sealed");
        if (path.equals("auth/approle/login")) {
            if (!text(request, "role_id").equals("kelp")
                    || !text(request, "secret_id").equals("open sesame")) {
                throw new ErrorResponse(400, "invalid role or secret ID");
            }
            byte[] fresh = new byte[8];
            random.nextBytes(fresh);
            tokens.add(HexFormat.of().formatHex(fresh));
            JsonObject login = new JsonObject();
            login.addProperty("client_token", HexFormat.of().formatHex(fresh));
            login.addProperty("lease_duration", 3600);
            reply.add("auth", login);
            return;
        }
        if (!tokens.contains(token)) throw new ErrorResponse(403, "permission denied");
        if (path.startsWith("auth/token/")) return;
        calls.incrementAndGet();
        String name = path.substring(path.lastIndexOf('/') + 1);
        if (name.startsWith("secret")) throw new ErrorResponse(403, "permission denied");
        if (!keys.containsKey(name)) throw new ErrorResponse(400, "encryption key not found");
        JsonObject data = new JsonObject();
        switch (path.substring(0, path.length() - name.length())) {
            case "transit/datakey/plaintext/" -> {
                byte[] key = new byte[request.get("bits").getAsInt() / 8];
                random.nextBytes(key);
                dataKeys.add(Base64.getEncoder().encodeToString(key));
                data.addProperty("plaintext", Base64.getEncoder().encodeToString(key));
                data.addProperty("ciphertext", encrypt(name, key));
            }
            case "transit/decrypt/" ->
                data.addProperty(
                        "plaintext", Base64.getEncoder().encodeToString(decrypt(name, text(request, "ciphertext"))));
            case "transit/rewrap/" ->
                data.addProperty("ciphertext", encrypt(name, decrypt(name, text(request, "ciphertext"))));
            default -> throw new ErrorResponse(404, "no handler for route");
        }
        reply.add("data", data);
    }

    private static String text(JsonObject request, String member) {
        return request.has(member) ? request.get(member).getAsString() : "";
    }

    @Override
    public void close() {
        server.stop(0);
    }
}
