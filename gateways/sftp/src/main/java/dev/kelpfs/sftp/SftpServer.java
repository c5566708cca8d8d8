package dev.kelpfs.sftp;

import dev.kelpfs.fs.FileApi;
import dev.kelpfs.http.ListenAddresses;
import dev.kelpfs.identity.stored.FileGateway;
import dev.kelpfs.nio.KelpFileSystem;
import dev.kelpfs.serving.ServerBuilder;
import dev.kelpfs.serving.ServerEnvironment;
import dev.kelpfs.sftp.key.HostKeys;
import dev.kelpfs.sftp.key.JdkKeys;
import dev.kelpfs.sftp.user.SftpUsers;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.FileSystem;
import java.nio.file.Path;
import java.security.KeyPair;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.stream.Collectors;
import org.apache.sshd.common.file.FileSystemFactory;
import org.apache.sshd.common.keyprovider.KeyPairProvider;
import org.apache.sshd.common.session.SessionContext;
import org.apache.sshd.common.session.SessionHeartbeatController.HeartbeatType;
import org.apache.sshd.core.CoreModuleProperties;
import org.apache.sshd.scp.server.ScpCommandFactory;
import org.apache.sshd.server.SshServer;
import org.apache.sshd.server.auth.UserAuthFactory;
import org.apache.sshd.server.auth.password.UserAuthPasswordFactory;
import org.apache.sshd.server.auth.pubkey.UserAuthPublicKeyFactory;
import org.apache.sshd.sftp.SftpModuleProperties;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Starts SFTP servers, which also serve {@code scp}. */
public final class SftpServer {
    private static final Logger LOG = LoggerFactory.getLogger(SftpServer.class);
    private static final String KIND = "SFTP server";
    private static final String PROTOCOL = "SSH";
    /** Maximum number of channels per connection. */
    private static final int MAX_CHANNELS = 100;
    /** Maximum number of open files per channel. */
    private static final int MAX_OPEN_FILES = 1000;

    private SftpServer() {}

    /** Returns a server that is ready to start. */
    public static FileGateway of(SftpConfig config) {
        return new FileGateway(
                KIND,
                config.server(),
                config.get(SftpConfig.IDENTITIES),
                (server, backend) -> wire(server, config, backend));
    }

    private static void wire(ServerBuilder server, SftpConfig config, FileGateway.Backend backend) throws IOException {
        JdkKeys.register();
        ServerEnvironment environment = server.environment();
        FileApi files = backend.files();
        SftpUsers users = SftpUsers.open(config.get(SftpConfig.USERS), backend.identities(), backend.access());
        server.onReload(users::reload);
        SshListener ssh = (SshListener) org.apache.sshd.server.ServerBuilder.builder()
                .factory(SshListener::new)
                .build();
        // Added before the SSH server so that it closes after the sessions and waits for interrupted uploads to be
        // saved.
        ExecutorService salvages = server.addComponent(Executors.newThreadPerTaskExecutor(
                Thread.ofVirtual().name("kelp-sftp-leftover-", 0).factory()));
        ssh.setKeyPairProvider(KeyPairProvider.wrap(hostKeys(config, files, environment)));
        ssh.addSessionListener(new SessionLimiter());
        // Limit channels and handles, since each channel uses its own threads and memory.
        CoreModuleProperties.MAX_CONCURRENT_CHANNELS.set(ssh, MAX_CHANNELS);
        SftpModuleProperties.MAX_OPEN_HANDLES_PER_SESSION.set(ssh, MAX_OPEN_FILES);
        authenticate(ssh, config, Authentication.of(users, config.get(SftpConfig.AUTHORITIES)));
        ssh.setSubsystemFactories(List.of(TreeSubsystem.factory()));
        ssh.setCommandFactory(new ScpCommandFactory.Builder()
                .withFileOpener(new AtomicScpFileOpener())
                .build());
        ssh.setFileSystemFactory(new FileSystemFactory() {
            @Override
            public @Nullable Path getUserHomeDir(SessionContext session) {
                return null;
            }

            @Override
            public FileSystem createFileSystem(SessionContext session) throws IOException {
                return KelpFileSystem.forTransfers(
                        files,
                        Authentication.userOf(session),
                        Thread::startVirtualThread,
                        salvages,
                        environment.clock(),
                        environment.random());
            }
        });
        listen(server, config, ssh);
    }

    private static List<KeyPair> hostKeys(SftpConfig config, FileApi files, ServerEnvironment environment)
            throws IOException {
        if (config.get(SftpConfig.HOST_KEYS).isEmpty()) return HostKeys.stored(files, environment.clock());
        List<KeyPair> keys = new ArrayList<>();
        for (SftpConfig.HostKeyFile file : config.get(SftpConfig.HOST_KEYS))
            keys.addAll(HostKeys.parse(file.name(), file.text()));
        return keys;
    }

    private static void authenticate(SshServer ssh, SftpConfig config, Authentication authentication) {
        List<UserAuthFactory> methods = new ArrayList<>();
        if (config.get(SftpConfig.LOGIN_METHODS).contains("publickey")) methods.add(UserAuthPublicKeyFactory.INSTANCE);
        if (config.get(SftpConfig.LOGIN_METHODS).contains("password")) methods.add(UserAuthPasswordFactory.INSTANCE);
        ssh.setUserAuthFactories(methods);
        ssh.setPasswordAuthenticator(authentication::byPassword);
        ssh.setPublickeyAuthenticator(authentication::byKey);
        CoreModuleProperties.MAX_AUTH_REQUESTS.set(ssh, config.get(SftpConfig.LOGIN_ATTEMPTS));
        CoreModuleProperties.AUTH_TIMEOUT.set(ssh, config.get(SftpConfig.LOGIN_TIMEOUT));
        // Disable the idle timeout, since a mounted directory may be idle for days. Keep-alives detect broken
        // connections.
        CoreModuleProperties.IDLE_TIMEOUT.set(ssh, Duration.ZERO);
        if (config.get(SftpConfig.ALIVE_INTERVAL).isPositive())
            ssh.setSessionHeartbeat(HeartbeatType.IGNORE, config.get(SftpConfig.ALIVE_INTERVAL));
        if (!config.get(SftpConfig.BANNER).isEmpty())
            CoreModuleProperties.WELCOME_BANNER.set(ssh, config.get(SftpConfig.BANNER));
        CoreModuleProperties.SERVER_IDENTIFICATION.set(ssh, "Kelp");
    }

    /** An SSH server that can also listen on optional addresses. */
    private static final class SshListener extends SshServer {
        void tryBind(InetAddress host) {
            try {
                acceptor.bind(new InetSocketAddress(host, getPort()));
            } catch (IOException e) {
                LOG.warn(
                        "cannot listen on {}:{}: {}; listening on the other addresses",
                        host.getHostAddress(),
                        getPort(),
                        e.getMessage());
            }
        }
    }

    private static void listen(ServerBuilder server, SftpConfig config, SshListener ssh) throws IOException {
        List<InetSocketAddress> addresses = ListenAddresses.of(
                config.server().listeners().bindHost(),
                config.server().listeners().httpPort());
        ssh.setHost(addresses.stream()
                .map(address -> address.getAddress().getHostAddress())
                .collect(Collectors.joining(",")));
        ssh.setPort(config.server().listeners().httpPort());
        server.addComponent(() -> ssh.stop(true));
        ssh.start();
        for (InetSocketAddress loopback : ListenAddresses.additionalLoopback(addresses))
            ssh.tryBind(loopback.getAddress());
        server.withoutGrpc();
        server.opened(PROTOCOL, ssh.getPort());
        server.listen();
    }
}
