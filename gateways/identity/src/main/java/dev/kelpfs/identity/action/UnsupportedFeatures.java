package dev.kelpfs.identity.action;

import dev.kelpfs.identity.protocol.IamError;
import dev.kelpfs.identity.protocol.ResponseDocument;
import java.util.List;

/**
 * Handles the user and role features that AWS has but Kelp does not. Tools list them before deleting a user, so the
 * response is an empty list, which is accurate; an error would stop those tools.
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

    @SuppressWarnings("DoNotCallSuggester") // A request handler whose only response is an error.
    static void loginProfile(Call call, ResponseDocument response) {
        throw IamError.NO_SUCH_ENTITY.failure(Users.name(call) + " has no login profile; passwords are not supported");
    }
}
