package dev.kelpfs.console.bucket;

import dev.kelpfs.console.page.PageContext;
import dev.kelpfs.console.page.PageLinks;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import software.amazon.awssdk.services.s3.model.Tag;

/** The form that adds or removes one tag of a bucket or an object. */
final class TagForm {
    private TagForm() {}

    /**
     * Returns the tags after the submitted change, and describes it for the audit log.
     *
     * @param target what has the tags, such as {@code bucket photos}
     */
    static List<Tag> apply(PageContext context, List<Tag> before, String target) throws IOException {
        boolean isRemoval = !context.field("remove").isEmpty();
        String key = isRemoval ? PageLinks.key(context.field("remove")) : context.required("tag");
        List<Tag> tags = new ArrayList<>(before);
        tags.removeIf(tag -> tag.key().equals(key));
        if (!isRemoval)
            tags.add(Tag.builder().key(key).value(context.field("value")).build());
        context.audit("tag " + key + " of " + target + (isRemoval ? " removed" : " set to " + context.field("value")));
        return tags;
    }
}
