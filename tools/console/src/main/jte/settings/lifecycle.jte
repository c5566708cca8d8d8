@import dev.kelpfs.console.bucket.LifecycleRules
@import dev.kelpfs.console.page.Status
@import java.util.List
@import software.amazon.awssdk.services.s3.model.ExpirationStatus
@import software.amazon.awssdk.services.s3.model.LifecycleRule
@param String bucket
@param List<LifecycleRule> rules
@param LifecycleRules.Draft draft
@param List<String> preview
@param boolean mayChange
@template.part.table("Lifecycle rules", "Applies to, Actions, -Remove", rules.isEmpty(), "No lifecycle rules. A rule deletes old objects or versions automatically.", rows = @`
  @for(LifecycleRule rule : rules)
    <tr>
      <th scope="row">${LifecycleRules.scope(rule)}</th>
      <td>
        @if(rule.status() != ExpirationStatus.ENABLED)
          @template.part.status(Status.neutral("Disabled"))
        @endif
        @for(String action : LifecycleRules.actions(rule))
          <div>${action}</div>
        @endfor
      </td>
      <td>
        @if(mayChange)
          <form method="post" action="bucket-lifecycle">
            @template.part.hidden("bucket", bucket)
            <button name="remove" value="${rule.id()}" class="danger">Remove</button>
          </form>
        @endif
      </td>
    </tr>
  @endfor
`)
@if(mayChange)
  <h3>New rule</h3>
  <form method="get" action="bucket#preview" class="fields">
    @template.part.hidden("name", bucket, "tab", "lifecycle")
    <label>Prefix (optional) <input name="prefix" value="${draft.prefix()}" spellcheck="false"></label>
    <label>Expire objects after days <input name="days" type="number" min="1" value="${draft.days()}"></label>
    <label>Delete noncurrent versions after days <input name="noncurrent" type="number" min="1" value="${draft.noncurrentDays()}"></label>
    <label>Abort incomplete uploads after days <input name="uploads" type="number" min="1" value="${draft.uploadDays()}"></label>
    <button name="preview" value="on">Preview rule</button>
  </form>
  @if(!preview.isEmpty())
    <form id="preview" method="post" action="bucket-lifecycle" class="callout">
      @template.part.hidden("bucket", bucket, "prefix", draft.prefix(), "days", draft.days(), "noncurrent", draft.noncurrentDays(), "uploads", draft.uploadDays())
      <p><strong>Today, this rule would:</strong></p>
      <ul>
        @for(String effect : preview)
          <li>${effect}</li>
        @endfor
      </ul>
      <button class="primary">Create rule</button>
    </form>
  @endif
@endif
