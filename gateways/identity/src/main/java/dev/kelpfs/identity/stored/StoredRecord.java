package dev.kelpfs.identity.stored;

import com.google.protobuf.Message;
import dev.kelpfs.wire.iam.UserTag;
import dev.kelpfs.wire.kelp.IamDetails;
import java.util.List;
import java.util.function.UnaryOperator;

/**
 * A stored user, group, role or policy. Immutable.
 *
 * @param record the part shared with SeaweedFS; for a role, the entire record
 * @param details the Kelp-specific part, which always has a path
 */
public record StoredRecord<M extends Message>(String name, M record, IamDetails details) {
    public StoredRecord<M> with(M changed) {
        return new StoredRecord<>(name, changed, details);
    }

    public StoredRecord<M> withDetails(UnaryOperator<IamDetails.Builder> change) {
        return new StoredRecord<>(
                name, record, change.apply(details.toBuilder()).build());
    }

    public StoredRecord<M> named(String other) {
        return new StoredRecord<>(other, record, details);
    }

    /** Returns this record with changed tags. Users keep their tags in the record itself. */
    public StoredRecord<M> withTags(UnaryOperator<List<UserTag>> change) {
        return withDetails(changed -> changed.clearTags().addAllTags(change.apply(details.getTagsList())));
    }
}
