package dev.kelpfs.webdav;

import dev.kelpfs.http.HttpException;
import dev.kelpfs.wire.filer.Entry;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** The changes in a PROPPATCH, in request order. They are applied atomically. Has no side effects. */
record PropertyUpdate(List<Change> changes) {
    private record Change(DavElement property, boolean isSet) {
        /** Returns whether clients are forbidden to make this change. */
        boolean isRejected() {
            XmlName name = property.name();
            return LiveProperties.isProtected(name)
                    && (!isSet || LiveProperties.newTime(name, property.text()).isEmpty());
        }

        void apply(Entry.Builder entry) {
            XmlName name = property.name();
            Optional<Instant> time = isSet ? LiveProperties.newTime(name, property.text()) : Optional.empty();
            if (time.isPresent()) {
                Instant modified = time.get();
                entry.getAttributesBuilder().setMtime(modified.getEpochSecond()).setMtimeNs(modified.getNano());
            } else if (isSet) {
                DeadProperties.set(entry, name, property.xml());
            } else {
                DeadProperties.remove(entry, name);
            }
        }
    }

    /**
     * Parses a PROPPATCH body.
     *
     * @throws HttpException 400 if it is not a {@code propertyupdate}
     */
    static PropertyUpdate parse(byte[] document) {
        DavElement root = DavElement.parse(document);
        if (!root.name().isDav("propertyupdate"))
            throw new HttpException(400, "PROPPATCH body must be a DAV:propertyupdate");
        List<Change> changes = new ArrayList<>();
        for (DavElement instruction : root.children()) {
            boolean isSet = instruction.name().isDav("set");
            if (!isSet && !instruction.name().isDav("remove")) continue;
            instruction.child("prop").stream()
                    .flatMap(prop -> prop.children().stream())
                    .forEach(property -> changes.add(new Change(property, isSet)));
        }
        return new PropertyUpdate(changes);
    }

    /** Returns whether any change is forbidden, in which case none is applied. */
    boolean isRejected() {
        return changes.stream().anyMatch(Change::isRejected);
    }

    /**
     * Returns the entry with the changes applied.
     *
     * @throws HttpException 507 if the properties would be too large
     */
    Entry apply(Entry entry) {
        Entry.Builder changed = entry.toBuilder();
        changes.forEach(change -> change.apply(changed));
        DeadProperties.checkSize(changed);
        return changed.build();
    }

    /** Writes the status of each property. */
    void write(StringBuilder out) {
        StringBuilder done = new StringBuilder();
        StringBuilder rejected = new StringBuilder();
        for (Change change : changes)
            (change.isRejected() ? rejected : done)
                    .append(change.property.name().element(""));
        if (!done.isEmpty()) PropertyRequest.status(out, done, rejected.isEmpty() ? "200 OK" : "424 Failed Dependency");
        if (!rejected.isEmpty()) PropertyRequest.status(out, rejected, "403 Forbidden");
    }
}
