package dev.kelpfs.console.user;

import dev.kelpfs.console.page.PageLinks;
import dev.kelpfs.console.page.Visit;
import dev.kelpfs.http.HttpException;
import java.io.IOException;

/**
 * A user or a group, to whom policies can be given.
 *
 * @param kind as names of actions of IAM have it: {@code User} or {@code Group}
 */
record PolicyHolder(String kind, String name) {
    static final String USER = "User";
    static final String GROUP = "Group";

    PolicyHolder {
        if (!kind.equals(USER) && !kind.equals(GROUP)) throw new HttpException(400, "kind must be User or Group, got " + kind);
    }

    /** The one that a form is about. */
    static PolicyHolder ofForm(Visit visit) throws IOException {
        return new PolicyHolder(visit.required("kind"), visit.required("holder"));
    }

    /** The parameter of IAM that has the name. */
    String parameter() {
        return kind + "Name";
    }

    /** The page that shows it. */
    String link() {
        return PageLinks.to(kind.equals(USER) ? "user" : "group", "name", name);
    }

    /** Such as {@code group writers}. */
    @Override
    public String toString() {
        return (kind.equals(USER) ? "user " : "group ") + name;
    }
}
