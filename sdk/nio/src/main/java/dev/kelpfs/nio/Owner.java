package dev.kelpfs.nio;

import java.io.IOException;
import java.nio.file.attribute.GroupPrincipal;
import java.nio.file.attribute.UserPrincipal;
import java.nio.file.attribute.UserPrincipalLookupService;
import java.nio.file.attribute.UserPrincipalNotFoundException;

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

    /**
     * Returns a principal's numeric id.
     *
     * @throws IOException if it is not an {@code Owner}
     */
    static int id(UserPrincipal principal) throws IOException {
        if (principal instanceof Owner own) return own.id;
        throw new IOException("owner must be a numeric id from this file system's lookup service, got " + principal);
    }

    /** Looks up principals by numeric id. */
    static final class Lookup extends UserPrincipalLookupService {
        @Override
        public UserPrincipal lookupPrincipalByName(String name) throws IOException {
            return lookupPrincipalByGroupName(name);
        }

        @Override
        public GroupPrincipal lookupPrincipalByGroupName(String name) throws IOException {
            try {
                return new Owner(Integer.parseUnsignedInt(name));
            } catch (NumberFormatException e) {
                throw new UserPrincipalNotFoundException(name);
            }
        }
    }
}
