@import dev.kelpfs.console.bucket.RecoveryPages
@import dev.kelpfs.console.page.Amounts
@import dev.kelpfs.console.page.PageLinks
@import dev.kelpfs.wire.kelp.RestoreStep
@import java.time.Instant
@import java.util.Map
@param RecoveryPages.Plan plan
@template.part.table("Changes", "Path, #Size, Changed, Action", isEmpty = plan.count() == 0, "Nothing to restore.", rows = @`
  @for(RestoreStep step : plan.steps())
    <tr>
      <th scope="row">${step.getPath()}${step.getIsDirectory() ? "/" : ""}</th>
      <td class="number">@template.part.size(step.getBytes())</td>
      <td>@if(step.getChangedNanos() != 0)@template.part.time(Instant.ofEpochSecond(0, step.getChangedNanos()))@endif</td>
      <td>
        @if(plan.request().hasDeletedSinceNanos() && step.getAction() == RestoreStep.Action.CREATE)
          <form method="post" action="restore">
            @template.part.hidden("path", PageLinks.field(step.getPath()), "since", PageLinks.field(plan.since()))
            <button>Restore</button>
          </form>
        @else
          ${RecoveryPages.label(step.getAction())}
        @endif
      </td>
    </tr>
  @endfor
`)
@if(plan.count() > 0)
  <form method="post" action="restore" class="line foot">
    @for(Map.Entry<String, String> field : plan.fields().entrySet())
      @template.part.hidden(field.getKey(), PageLinks.field(field.getValue()))
    @endfor
    <button class="primary">Restore all</button>
    <span class="muted">${Amounts.count(plan.count(), "item")}</span>
  </form>
@endif
