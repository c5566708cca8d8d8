@import dev.kelpfs.console.page.Status
@param String bucket
@param String algorithm
@param String kmsKey
@param boolean hasBucketKey
@param boolean mayChange
<p>
  @if(algorithm.isEmpty())
    @template.part.status(Status.neutral("Not enabled")) Clients can still request encryption for each object.
  @else
    @template.part.status(Status.good("Enabled")) New objects are encrypted with ${algorithm.equals("AES256") ? "SSE-S3" : "SSE-KMS"}.
  @endif
  Existing objects are not changed.
</p>
@if(mayChange)
  <form method="post" action="bucket-encryption" class="fields">
    @template.part.hidden("bucket", bucket)
    <label>Default encryption
      <select name="algorithm">
        <option value="">None</option>
        <option value="AES256" selected="${algorithm.equals("AES256")}">SSE-S3</option>
        <option value="aws:kms" selected="${algorithm.equals("aws:kms")}">SSE-KMS</option>
      </select>
    </label>
    <label>Key ID (SSE-KMS only) <input name="kmsKey" value="${kmsKey}" spellcheck="false"></label>
    <label class="check"><input type="checkbox" name="bucketKey" checked="${hasBucketKey}"> Use a bucket key</label>
    <button class="primary">Save encryption</button>
  </form>
@endif
