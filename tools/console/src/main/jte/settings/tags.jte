@import java.util.List
@import software.amazon.awssdk.services.s3.model.Tag
@param String bucket
@param List<Tag> tags
@param boolean mayChange
@template.part.tags(tags, "bucket-tags", mayChange, "bucket", bucket)
