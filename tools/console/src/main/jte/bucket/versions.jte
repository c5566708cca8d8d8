@import gg.jte.Content
@param String bucket
@param String prefix
@param Content table
@param String nextLink
@template.bucket.header(bucket, prefix, "versions")
<section class="card">
  ${table}
  @template.part.more(!nextLink.isEmpty(), nextLink)
</section>
