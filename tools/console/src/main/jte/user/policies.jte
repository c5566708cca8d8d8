@import dev.kelpfs.console.page.Icon
@import dev.kelpfs.console.page.PageLinks
@import dev.kelpfs.identity.BuiltInPolicies
@import dev.kelpfs.identity.protocol.ResponseDocument
@import java.time.Instant
@import java.util.List
@param List<ResponseDocument> policies
@param String next
@param String example
@template.user.tabs("policies")
<section class="card">
  @template.part.table("Policies", "Name, Last modified", policies.isEmpty(), "No policies yet.", rows = @`
    @for(ResponseDocument policy : policies)
      <tr>
        <th scope="row"><a class="entry" href="${PageLinks.to("policy", "arn", policy.text("Arn"))}">@template.part.icon(Icon.SHIELD)${policy.text("PolicyName")}</a></th>
        <td>
          @if(policy.text("Arn").startsWith(BuiltInPolicies.PREFIX))
            <span class="muted">Built-in</span>
          @else
            @template.part.time(Instant.parse(policy.text("UpdateDate")))
          @endif
        </td>
      </tr>
    @endfor
  `)
  @template.part.more(!next.isEmpty(), PageLinks.to("policies", "after", next))
</section>
<form method="post" action="policy-create" class="card stack">
  <h2>Create policy</h2>
  @template.user.policyEditor(true, example)
</form>
