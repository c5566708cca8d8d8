package dev.kelpfs.nio;

import java.io.IOException;
import java.nio.file.attribute.GroupPrincipal;
import java.nio.file.attribute.UserPrincipal;
import java.nio.file.attribute.UserPrincipalLookupService;
import java.nio.file.attribute.UserPrincipalNotFoundException;

/** A user or group. Filers know them by their numbers. */
record Owner(int id) implements GroupPrincipal {
    @Override
    public String getName() {
        return Integer.toUnsignedString(id);
    }

    @Override
    public String toString() {
        return getName();
    }

    /** @throws IOException for one that is not of this kind */
    static int id(UserPrincipal principal) throws IOException {
        if (principal instanceof Owner own) return own.id;
        throw new IOException("owner must be a numeric id from this file system's lookup service, got " + principal);
    }

    /** Finds them by their numbers. */
    static final class Lookup extends UserPrincipalLookupService {
        @Override
        public UserPrincipal lookupPrincipalByName(String name) throws IOException {
            return lookupPrincipalByGroupName(name);
        }

        @Override
        public GroupPrincipal lookupPrincipalByGroupName(String name) throws IOException {
            try {
                return new Owner(Integer.parseUnsignedInt(name));
            } catch (NumberFormatException noNumber) {
                throw new UserPrincipalNotFoundException(name);
            }
        }
    }
}
