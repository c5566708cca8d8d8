package dev.kelpfs.console.login;

import dev.kelpfs.http.Request;
import java.util.Arrays;
import java.util.List;

/** Parses request cookies. Has no side effects. Source: RFC 6265, 4. */
public final class RequestCookies {
    private RequestCookies() {}

    /** Returns the values of all cookies with this name; cookies with different paths can share a name. */
    public static List<String> of(Request request, String name) {
        return request.headers().getAll("cookie").stream()
                .flatMap(header -> Arrays.stream(header.split(";")))
                .map(String::strip)
                .filter(each -> each.startsWith(name + "="))
                .map(each -> each.substring(name.length() + 1).replace("\"", ""))
                .toList();
    }
}
