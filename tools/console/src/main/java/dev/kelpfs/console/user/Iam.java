package dev.kelpfs.console.user;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.kelpfs.console.page.PageContext;
import dev.kelpfs.http.HttpException;
import dev.kelpfs.identity.action.Call;
import dev.kelpfs.identity.action.IamApi;
import dev.kelpfs.identity.protocol.CallParameters;
import dev.kelpfs.identity.protocol.IamException;
import dev.kelpfs.identity.protocol.ResponseDocument;
import dev.kelpfs.identity.protocol.Service;
import java.io.IOException;
import java.net.URLDecoder;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/** Calls IAM actions as the logged-in user, who must have permission for them. Thread-safe. */
final class Iam {
    private final IamApi api;

    Iam(IamApi api) {
        this.api = api;
    }

    /**
     * Calls an action.
     *
     * @param parameters alternating names and values
     * @throws HttpException if the call is rejected; carries the reason
     */
    ResponseDocument call(PageContext context, String action, String... parameters) throws IOException {
        Map<String, String> form = new HashMap<>();
        for (int i = 0; i < parameters.length; i += 2)
            if (!parameters[i + 1].isEmpty()) form.put(parameters[i], parameters[i + 1]);
        Call.Signer signer = new Call.Signer(
                context.session().identity(),
                context.session().key().id(),
                context.session().token(),
                false);
        try {
            return api.execute(new Call(Service.IAM, action, new CallParameters(form), signer, context::conditionKey));
        } catch (IamException e) {
            throw new HttpException(e.status(), String.valueOf(e.getMessage()));
        }
    }

    /** Decodes a policy document, which IAM returns URL-encoded. */
    static String document(String encoded) {
        return URLDecoder.decode(encoded, UTF_8);
    }

    /**
     * Calls the variant of an action for a user or group.
     *
     * @param action with {@code *} in place of User or Group, such as {@code Attach*Policy}
     */
    ResponseDocument call(PageContext context, PolicyHolder holder, String action, String... parameters)
            throws IOException {
        return call(
                context,
                action.replace("*", holder.kind()),
                Stream.concat(Stream.of(holder.parameter(), holder.name()), Stream.of(parameters))
                        .toArray(String[]::new));
    }

    /** Returns one field of each member of a list in a response. */
    static List<String> texts(ResponseDocument response, String list, String field) {
        return response.members(list).stream().map(member -> member.text(field)).toList();
    }
}
