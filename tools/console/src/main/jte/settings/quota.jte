@import java.util.OptionalLong
@param String bucket
@param OptionalLong quota
@param OptionalLong used
@param boolean mayChange
<dl class="properties">
  <dt>Limit</dt><dd>@if(quota.isPresent())@template.part.size(quota.getAsLong())@else No limit@endif</dd>
  <dt>Used on volumes</dt><dd>@if(used.isPresent())@template.part.size(used.getAsLong())@else Unknown@endif</dd>
</dl>
@if(mayChange)
  <form method="post" action="bucket-quota" class="fields">
    @template.part.hidden("bucket", bucket)
    <label>Limit in MiB (0 for none) <input name="size" type="number" min="0" value="${quota.orElse(0) >> 20}" required></label>
    <button class="primary">Save quota</button>
  </form>
@endif
