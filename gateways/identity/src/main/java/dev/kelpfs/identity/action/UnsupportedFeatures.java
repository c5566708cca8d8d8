package dev.kelpfs.identity.action;

import dev.kelpfs.identity.protocol.IamError;
import dev.kelpfs.identity.protocol.ResponseDocument;
import java.util.List;

/**
 * Stubs for AWS user and role features that Kelp does not support. Tools list these resources before deleting a user
 * and would stop on an error, so the stubs return empty lists.
 */
final class UnsupportedFeatures {
    private UnsupportedFeatures() {}

    /**
     * Writes an empty list.
     *
     * @param element the name of the list element in the response
     */
    static void list(ResponseDocument response, String element) {
        response.texts(element, List.of()).text("IsTruncated", false);
    }

    @SuppressWarnings("DoNotCallSuggester") // This is an action handler that always responds with an error.
    static void loginProfile(Call call, ResponseDocument response) {
        throw IamError.NO_SUCH_ENTITY.failure(Users.name(call) + " has no login profile; passwords are not supported");
    }
}
