package dev.kelpfs.console.user;

import dev.kelpfs.console.page.PageContext;
import dev.kelpfs.console.page.PageLinks;
import dev.kelpfs.http.HttpException;
import java.io.IOException;

/**
 * A user or group that policies can be attached to.
 *
 * @param kind {@code User} or {@code Group}, as spelled in IAM action names
 */
public record PolicyHolder(String kind, String name) {
    static final String USER = "User";
    static final String GROUP = "Group";

    public PolicyHolder {
        if (!kind.equals(USER) && !kind.equals(GROUP))
            throw new HttpException(400, "kind must be User or Group, got " + kind);
    }

    /** Returns the holder that the submitted form refers to. */
    static PolicyHolder ofForm(PageContext context) throws IOException {
        return new PolicyHolder(context.required("kind"), context.required("principal"));
    }

    /** Returns the IAM parameter that carries the holder's name. */
    String parameter() {
        return kind + "Name";
    }

    /** Returns the URL of the holder's page. */
    public String link() {
        return PageLinks.to(kind.equals(USER) ? "user" : "group", "name", name);
    }

    /** Returns the URL of an inline policy, or of the form for a new one if the name is empty. */
    public String inlinePolicyLink(String policy) {
        return PageLinks.to("inline-policy", "kind", kind, "principal", name, "policy", policy);
    }

    /** Returns a label such as {@code group writers}. */
    @Override
    public String toString() {
        return (kind.equals(USER) ? "user " : "group ") + name;
    }
}
