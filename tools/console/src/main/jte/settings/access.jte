@import dev.kelpfs.console.bucket.AccessSettings
@import dev.kelpfs.console.bucket.SettingsTab
@param String bucket
@param AccessSettings.State access
<p>@template.part.status(access.status()) ${access.explanation()}</p>
@template.part.openPorts(access.openInterfaces())
<h3>Bucket policy</h3>
@if(access.mayChangePolicy())
  <form method="post" action="bucket-policy" class="stack">
    @template.part.hidden("bucket", bucket)
    <textarea name="policy" rows="10" spellcheck="false" aria-label="Policy JSON" placeholder="No policy">${access.policy()}</textarea>
    <div class="line">
      <button class="primary">Save policy</button>
      @if(access.policy().isEmpty())
        <a href="${SettingsTab.ACCESS.link(bucket)}&amp;example=public">Fill in a policy for public read access</a>
      @endif
    </div>
  </form>
@elseif(access.policy().isEmpty())
  <p class="muted">No bucket policy, or you do not have permission to view it.</p>
@else
  <pre tabindex="0" aria-label="Bucket policy">${access.policy()}</pre>
@endif
<h3>Owner</h3>
@if(access.mayChangeOwner())
  <form method="post" action="bucket-owner" class="line">
    @template.part.hidden("bucket", bucket)
    <input name="owner" value="${access.owner()}" required pattern="[A-Za-z0-9_+=,.@\-]+" placeholder="No owner" aria-label="Owner" spellcheck="false">
    <button>Save owner</button>
  </form>
@else
  <p>${access.owner().isEmpty() ? "No owner" : access.owner()}</p>
@endif
