@import dev.kelpfs.console.bucket.NotificationRules
@import dev.kelpfs.s3.notification.DeliveryStatus
@import java.util.List
@import software.amazon.awssdk.services.s3.model.QueueConfiguration
@param String bucket
@param List<QueueConfiguration> rules
@param List<DeliveryStatus> targets
@param boolean mayChange
@template.part.table("Event notifications", "Destination, Event types, Filters, -Remove", rules.isEmpty(), "No event notifications.", rows = @`
  @for(QueueConfiguration rule : rules)
    <tr>
      <th scope="row">${rule.queueArn()}</th>
      <td class="wrap">${String.join(", ", rule.eventsAsStrings())}</td>
      <td>${NotificationRules.filter(rule)}</td>
      <td>
        @if(mayChange)
          <form method="post" action="bucket-events">
            @template.part.hidden("bucket", bucket)
            <button name="remove" value="${rule.id()}" class="danger">Remove</button>
          </form>
        @endif
      </td>
    </tr>
  @endfor
`)
@if(mayChange && targets.isEmpty())
  <p class="muted">Configure a destination first in <code>weed shell</code>: <code>s3.events -name=hook -endpoint=https://example.com/hook</code></p>
@elseif(mayChange)
  <form method="post" action="bucket-events" class="fields">
    @template.part.hidden("bucket", bucket)
    <label>Destination
      <select name="target">
        @for(DeliveryStatus target : targets)
          <option value="${NotificationRules.arn(target)}">${target.target()}</option>
        @endfor
      </select>
    </label>
    <label>Event types
      <select name="events">
        <option value="all">Object created or removed</option>
        <option value="created">Object created</option>
        <option value="removed">Object removed</option>
      </select>
    </label>
    <label>Prefix <input name="prefix" spellcheck="false"></label>
    <button class="primary">Add notification</button>
  </form>
@endif
