@import java.util.List
@import software.amazon.awssdk.services.s3.model.CORSRule
@param String bucket
@param List<CORSRule> rules
@param boolean mayChange
@template.part.table("CORS rules", "Allowed origins, Allowed methods, -Remove", rules.isEmpty(), "No CORS rules.", rows = @`
  @for(int number = 0; number < rules.size(); number++)
    !{CORSRule rule = rules.get(number);}
    <tr>
      <th scope="row">${String.join(", ", rule.allowedOrigins())}</th>
      <td>${String.join(", ", rule.allowedMethods())}</td>
      <td>
        @if(mayChange)
          <form method="post" action="bucket-cors">
            @template.part.hidden("bucket", bucket, "rule", String.valueOf(rule.hashCode()))
            <button name="remove" value="${number}" class="danger">Remove</button>
          </form>
        @endif
      </td>
    </tr>
  @endfor
`)
@if(mayChange)
  <form method="post" action="bucket-cors" class="fields">
    @template.part.hidden("bucket", bucket)
    <label>Origins <input name="origins" required placeholder="https://app.example.com" spellcheck="false"></label>
    <label>Access <select name="access"><option value="read">Read-only</option><option value="write">Read and write</option></select></label>
    <button class="primary">Add rule</button>
  </form>
@endif
