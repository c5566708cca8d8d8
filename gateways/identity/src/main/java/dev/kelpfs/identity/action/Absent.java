package dev.kelpfs.identity.action;

import dev.kelpfs.identity.protocol.IamError;
import dev.kelpfs.identity.protocol.ResponseDocument;
import java.util.List;

/**
 * Parts of users and roles that AWS has and Kelp does not. Tools list them before they delete a user. The response is an empty list, which
 * is true; an error would stop the tools.
 */
final class Absent {
    private Absent() {}

    /** A list without members. @param element of the list in the answer */
    static void list(ResponseDocument answer, String element) {
        answer.texts(element, List.of()).text("IsTruncated", false);
    }

    @SuppressWarnings("DoNotCallSuggester") // A request handler whose only response is an error.
    static void loginProfile(Call call, ResponseDocument answer) {
        throw IamError.NO_SUCH_ENTITY.failure(Users.name(call) + " has no login profile; passwords are not supported");
    }
}
