/**
 * The framework shared by all servers. A server supplies its routes, gRPC services and components; the framework opens
 * the ports (including on loopback), handles TLS, request ids, the white list and token keys, serves {@code /metrics},
 * and closes everything in reverse order. Start with {@link dev.kelpfs.serving.Server#start}.
 *
 * <p>A complete server:
 *
 * <pre>{@code
 * public static Server start(NoteConfig config, ServerEnvironment environment) throws IOException {
 *     return Server.start("note server", config.server(), environment, server -> {
 *         Notes notes = server.addComponent(new Notes(environment.disk(), config.directory()));
 *         server.grpc(new NoteService(notes));
 *         server.http(Routes.builder()
 *                 .get("/notes", exchange -> exchange.respond(notes.list()))
 *                 .on(HttpMethod.POST, "/notes", notes::add)
 *                 .build());
 *         server.listen();
 *         server.addComponent(Announcement.of(server.address(), server.channels()));
 *     });
 * }
 * }</pre>
 *
 * <p>Components are closed in the reverse of the order in which they were added. Add components that the ports depend
 * on (stores, pools) before calling {@code listen}. Add components that must stop while the ports are still open
 * (streams, announcements) afterwards.
 *
 * <p>This module does not depend on any particular server. {@code dev.kelpfs.cli.server} decides which servers a
 * process runs, and converts flags and configuration files into their settings.
 */
@NullMarked
package dev.kelpfs.serving;

import org.jspecify.annotations.NullMarked;
