@import dev.kelpfs.admin.Event
@import dev.kelpfs.console.cluster.EventLog
@import dev.kelpfs.console.page.Icon
@import java.util.List
@param List<EventLog.Named> events
@param String filter
@param String nextLink
<section class="card">
  <form method="get" action="events" class="line">
    <input type="search" name="q" value="${filter}" placeholder="Search events" aria-label="Search events">
    <button>Search</button>
    <a class="button" href="events.jsonl" download>@template.part.icon(Icon.DOWNLOAD)Export as JSONL</a>
  </form>
  @template.part.table("Events", "Time, Event, User", events.isEmpty(), filter.isEmpty() ? "No events yet." : "No matching events.", rows = @`
    @for(EventLog.Named named : events)
      !{Event event = named.event();}
      <tr>
        <td>@template.part.time(event.time())</td>
        <td class="wrap">
          ${event.what()}
          @if(!event.result().isEmpty() && !event.result().equals(Event.DONE))
            <span class="problem">failed: ${event.result()}</span>
          @endif
        </td>
        <td class="nowrap">${event.who()} <span class="muted">${event.who().isEmpty() ? "System" : event.from()}</span></td>
      </tr>
    @endfor
  `)
  @template.part.more(!nextLink.isEmpty(), nextLink)
</section>
