@import dev.kelpfs.console.user.PolicyHolder
@param PolicyHolder holder
@param String policy
@param String document
@template.part.breadcrumb(holder.name(), holder.link())
<form method="post" action="inline-policy-save" class="card stack">
  @template.part.hidden("kind", holder.kind(), "principal", holder.name())
  @if(!policy.isEmpty())
    @template.part.hidden("policy", policy)
  @endif
  @template.user.policyEditor(policy.isEmpty(), document)
</form>
