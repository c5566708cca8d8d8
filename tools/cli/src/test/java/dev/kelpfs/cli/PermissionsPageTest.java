package dev.kelpfs.cli;

import dev.kelpfs.s3.operation.S3Operation;
import dev.kelpfs.serving.PermissionTables;
import dev.kelpfs.testkit.GeneratedPage;
import java.io.IOException;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;

/**
 * Checks that {@code docs/permissions.md} matches the servers' permission tables. Set {@code KELP_WRITE_DOCS=1} to
 * regenerate it.
 */
class PermissionsPageTest {

    private static final int MEBIBYTE = 1 << 20;

    private static final String HEADER = """
            # Permissions reference

            Lists every HTTP route, gRPC method and S3 operation. Generated from the tables that the servers enforce,
            and verified by `PermissionsPageTest`. A server fails to start if a route or method is missing from them.
            See [security.md](security.md) for the settings.

            ## HTTP

            An asterisk matches the rest of a path. If no white list is set, all addresses are allowed. Metrics ports
            are open to anyone.
            """;

    private static final String RPC = """

            ## gRPC

            With a white list, only listed addresses may call any method. With token keys and no white list, callers
            need a certificate or a token. With `grpc.trustNetwork`, anyone may call the methods below, except those in
            italics, which check the white list, and those in bold, which require a certificate, a token or a listed
            address. A number after a method is its maximum message size in MiB; the default is 4. The methods that
            restore or destroy deleted data also check [`guard.restore` and `guard.purge`](undelete.md#permissions).

            | Service | Methods |
            |---|---|
            """;

    private static final String S3 = """

            ## S3

            Policies grant operations by action, and identities by kind. Requests for a specific version need the
            version action (`s3:GetObjectVersion`). Tagging, ACL and Object Lock headers also need their own actions.
            See [protocol/s3.md](protocol/s3.md#authorization) for the order in which permissions are evaluated.

            | Policy action | Kind | Operations |
            |---|---|---|
            """;

    @Test
    void pageMatchesTables() throws IOException {
        GeneratedPage.check("permissions.md", page());
    }

    private static String page() {
        StringBuilder page = new StringBuilder(HEADER);
        PermissionTables.routes().forEach((kind, routes) -> {
            page.append("\n### ").append(Character.toUpperCase(kind.charAt(0))).append(kind.substring(1));
            page.append("\n\n| Allowed callers | Paths |\n|---|---|\n");
            routes.values().stream()
                    .distinct()
                    .forEach(callers -> page.append("| ")
                            .append(callers)
                            .append(" | ")
                            .append(routes.keySet().stream()
                                    .filter(path -> routes.get(path).equals(callers))
                                    .map(path -> "`" + path + "`")
                                    .collect(Collectors.joining(", ")))
                            .append(" |\n"));
        });
        page.append(RPC);
        PermissionTables.methods()
                .forEach((service, methods) -> page.append("| `")
                        .append(service)
                        .append("` | ")
                        .append(methods.stream().map(PermissionsPageTest::text).collect(Collectors.joining(", ")))
                        .append(" |\n"));
        page.append(S3);
        List<S3Operation> operations = Arrays.stream(S3Operation.values())
                .filter(S3Operation::isRequest)
                .toList();
        operations.stream()
                .map(S3Operation::policyAction)
                .distinct()
                .sorted(Comparator.naturalOrder())
                .forEach(action -> {
                    List<S3Operation> allowed = operations.stream()
                            .filter(each -> each.policyAction().equals(action))
                            .toList();
                    page.append("| `")
                            .append(action)
                            .append("` | ")
                            .append(allowed.stream()
                                    .map(each -> each.action().text())
                                    .distinct()
                                    .collect(Collectors.joining(", ")))
                            .append(" | ")
                            .append(allowed.stream()
                                    .map(PermissionsPageTest::name)
                                    .collect(Collectors.joining(", ")))
                            .append(" |\n");
                });
        return page.toString();
    }

    private static String text(PermissionTables.Rpc method) {
        String mark = method.requiresWhiteList() ? "*" : method.alwaysRequiresAuthentication() ? "**" : "";
        String name = mark + method.name() + mark;
        return method.maxMessageBytes() == 4 * MEBIBYTE ? name : name + " " + method.maxMessageBytes() / MEBIBYTE;
    }

    /** Returns the name used in the API reference, such as GetObject for GET_OBJECT. */
    private static String name(S3Operation operation) {
        return Arrays.stream(operation.name().split("_"))
                .map(word -> word.charAt(0) + word.substring(1).toLowerCase(Locale.ROOT))
                .collect(Collectors.joining());
    }
}
