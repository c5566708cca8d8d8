@import dev.kelpfs.console.user.PolicyHolder
@import dev.kelpfs.identity.BuiltInPolicies
@import java.util.List
@param String arn
@param String document
@param List<PolicyHolder> holders
@template.part.breadcrumb("Users", "users", "Policies", "policies")
<dl class="properties">
  <dt>ARN</dt><dd><code>${arn}</code></dd>
  <dt>Attached to</dt>
  <dd>${holders.isEmpty() ? "None" : ""}@for(PolicyHolder holder : holders)<a href="${holder.link()}">${holder.toString()}</a> @endfor</dd>
</dl>
@if(arn.startsWith(BuiltInPolicies.PREFIX))
  <section class="card"><pre tabindex="0" aria-label="Policy">${document}</pre></section>
@else
  <form method="post" action="policy-save" class="card stack">
    @template.part.hidden("arn", arn)
    @template.user.policyEditor(false, document)
  </form>
  <details class="menu danger">
    <summary>Delete policy</summary>
    <form method="post" action="policy-delete" class="stack">
      @template.part.hidden("arn", arn)
      <p>Detach the policy from all users and groups first.</p>
      <button class="danger">Delete</button>
    </form>
  </details>
@endif
