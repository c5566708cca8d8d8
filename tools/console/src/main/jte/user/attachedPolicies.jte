@import dev.kelpfs.console.login.LoginSession
@import dev.kelpfs.console.page.PageLinks
@import dev.kelpfs.console.user.PolicyHolder
@import dev.kelpfs.identity.protocol.ResponseDocument
@import java.util.List
@param LoginSession session
@param PolicyHolder holder
@param List<ResponseDocument> managed
@param List<String> inline
@param List<ResponseDocument> attachable
!{boolean mayAttach = session.mayAnywhere("iam:Attach" + holder.kind() + "Policy");}
!{boolean mayWrite = session.mayAnywhere("iam:Put" + holder.kind() + "Policy");}
<section class="card">
  <h2>Policies</h2>
  @template.part.table("Policies", "Name, Type, -Actions", managed.isEmpty() && inline.isEmpty(), "No policies.", rows = @`
    @for(ResponseDocument policy : managed)
      <tr>
        <th scope="row">
          @if(session.mayAnywhere("iam:GetPolicy"))
            <a href="${PageLinks.to("policy", "arn", policy.text("PolicyArn"))}">${policy.text("PolicyName")}</a>
          @else
            ${policy.text("PolicyName")}
          @endif
        </th>
        <td>Managed</td>
        <td>
          @if(mayAttach)
            <form method="post" action="policy-detach">
              @template.part.hidden("kind", holder.kind(), "principal", holder.name(), "policy", policy.text("PolicyArn"))
              <button>Detach</button>
            </form>
          @endif
        </td>
      </tr>
    @endfor
    @for(String policy : inline)
      <tr>
        <th scope="row">@if(mayWrite)<a href="${holder.inlinePolicyLink(policy)}">${policy}</a>@else${policy}@endif</th>
        <td>Inline</td>
        <td>
          @if(mayWrite)
            <form method="post" action="inline-policy-delete">
              @template.part.hidden("kind", holder.kind(), "principal", holder.name(), "policy", policy)
              <button class="danger" data-confirm="Delete this policy?">Delete</button>
            </form>
          @endif
        </td>
      </tr>
    @endfor
  `)
  <div class="line foot">
    @if(mayAttach && !attachable.isEmpty())
      <form method="post" action="policy-attach" class="line">
        @template.part.hidden("kind", holder.kind(), "principal", holder.name())
        <select name="policy" aria-label="Managed policy" required>
          <option value="">Choose a policy</option>
          @for(ResponseDocument policy : attachable)
            <option value="${policy.text("Arn")}">${policy.text("PolicyName")}</option>
          @endfor
        </select>
        <button>Attach policy</button>
      </form>
    @endif
    @if(mayWrite)
      <a class="button" href="${holder.inlinePolicyLink("")}">Create inline policy</a>
    @endif
  </div>
</section>
