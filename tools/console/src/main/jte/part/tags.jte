@import dev.kelpfs.console.page.PageLinks
@import java.util.List
@import software.amazon.awssdk.services.s3.model.Tag
@param List<Tag> tags
@param String action
@param boolean mayChange
@param String... target
@template.part.table("Tags", "Key, Value, -Remove", tags.isEmpty(), "No tags.", rows = @`
  @for(Tag tag : tags)
    <tr>
      <th scope="row">${tag.key()}</th>
      <td class="wrap">${tag.value()}</td>
      <td>
        @if(mayChange)
          <form method="post" action="${action}">
            @template.part.hidden(target)
            <button name="remove" value="${PageLinks.field(tag.key())}" class="danger">Remove</button>
          </form>
        @endif
      </td>
    </tr>
  @endfor
`)
@if(mayChange)
  <form method="post" action="${action}" class="fields">
    @template.part.hidden(target)
    <label>Tag key <input name="tag" required maxlength="128" spellcheck="false"></label>
    <label>Tag value <input name="value" maxlength="256" spellcheck="false"></label>
    <button>Add tag</button>
  </form>
@endif
