package dev.kelpfs.nio;

import java.io.IOException;
import java.nio.file.attribute.GroupPrincipal;
import java.nio.file.attribute.UserPrincipal;
import java.nio.file.attribute.UserPrincipalLookupService;
import java.nio.file.attribute.UserPrincipalNotFoundException;
import java.security.Principal;

/** A user or group, identified by its numeric id. */
record Owner(int id) implements GroupPrincipal {
    @Override
    public String getName() {
        return Integer.toUnsignedString(id);
    }

    @Override
    public String toString() {
        return getName();
    }

    /** Returns the id of a number, or of a principal whose name is a number. The filer stores no names. */
    static int idOf(Object owner) throws UserPrincipalNotFoundException {
        if (owner instanceof Number number) return number.intValue();
        String name = owner instanceof Principal principal ? principal.getName() : owner.toString();
        try {
            return Integer.parseUnsignedInt(name);
        } catch (NumberFormatException e) {
            throw new UserPrincipalNotFoundException(name);
        }
    }

    /** Looks up principals by numeric id. */
    static final class Lookup extends UserPrincipalLookupService {
        @Override
        public UserPrincipal lookupPrincipalByName(String name) throws IOException {
            return lookupPrincipalByGroupName(name);
        }

        @Override
        public GroupPrincipal lookupPrincipalByGroupName(String name) throws IOException {
            return new Owner(idOf(name));
        }
    }
}
