@import dev.kelpfs.console.cluster.ServerStates
@import dev.kelpfs.console.cluster.ServersPage
@import dev.kelpfs.console.page.Amounts
@import dev.kelpfs.console.page.Status
@import java.time.Instant
@import java.util.List
@param List<ServersPage.Down> down
@param List<ServersPage.Online> online
@param ServersPage.Others others
@param boolean mayConfigure
<section class="card">
  <h2>Volume servers</h2>
  @template.part.table("Volume servers", "Volume server, Status, Location, #Volumes, #Used, Disk, Version, -Actions",
    down.isEmpty() && online.isEmpty(), "No volume servers are connected.", rows = @`
    @for(ServersPage.Down row : down)
      <tr class="down"><th scope="row">${row.server().server()}</th>
        <td>@template.part.status(Status.bad("Down")) since @template.part.time(Instant.parse(row.server().since()))</td>
        <td>${row.server().dataCenter()} / ${row.server().rack()}</td>
        <td class="number">${row.server().volumes()}</td>
        <td class="number">@if(row.storedBytes().isPresent())@template.part.size(row.storedBytes().getAsLong())@else–@endif</td>
        <td></td>
        <td></td>
        <td>
          @if(mayConfigure)
            <details class="menu">
              <summary>Decommission</summary>
              @template.part.job("forget", "Remove from cluster", "server", row.server().server())
            </details>
          @endif
        </td>
      </tr>
    @endfor
    @for(ServersPage.Online row : online)
      <tr>
        <th scope="row">@template.cluster.serverLink(row.server().address().http())</th>
        <td>@template.part.status(row.isInMaintenance() ? Status.warning("Maintenance") : Status.good("Online"))</td>
        <td>${row.server().dataCenter()} / ${row.server().rack()}</td>
        <td class="number">${row.volumes()}</td>
        <td class="number">@template.part.size(row.storedBytes())</td>
        <td>
          @if(row.space().isPresent())
            !{ServerStates.Space space = row.space().get();}
            <meter min="0" max="${space.all()}" high="${space.all() / 100 * 85}" value="${space.used()}" aria-label="${Amounts.bytes(space.used())} used"></meter>
            <span class="nowrap">@template.part.size(space.free()) free</span>
          @endif
        </td>
        <td>${row.version()}</td>
        <td>
          @if(mayConfigure)
            <details class="menu">
              <summary>Maintenance</summary>
              @template.part.job("maintenance-on", "Enter maintenance mode", "server", row.server().id())
              @template.part.job("maintenance-off", "Exit maintenance mode", "server", row.server().id())
              @template.part.job("evacuate", "Evacuate volumes", "server", row.server().id())
            </details>
          @endif
        </td>
      </tr>
    @endfor
  `)
</section>
<section class="card">
  <h2>Other servers</h2>
  <p class="problem">${others.problem()}</p>
  @template.part.table("Other servers", "Server, Role, Version, Online since", others.servers().isEmpty(), "No other servers.", rows = @`
    @for(ServersPage.Other row : others.servers())
      <tr>
        <th scope="row">@template.cluster.serverLink(row.address())</th>
        <td>${row.role()} @if(row.isLeader())@template.part.status(Status.good("Leader"))@endif</td>
        <td>${row.version()}</td>
        <td>@if(row.since().isPresent())@template.part.time(row.since().get())@endif</td>
      </tr>
    @endfor
  `)
  @if(mayConfigure)
    <div class="line foot">@template.part.job("transfer", "Transfer leadership")</div>
  @endif
</section>
