@import dev.kelpfs.console.cluster.VolumesPage
@import dev.kelpfs.console.page.Status
@import dev.kelpfs.repair.cluster.ReplicatedVolume
@import dev.kelpfs.repair.cluster.StorageServer
@import dev.kelpfs.repair.cluster.VolumeReplica
@import java.util.List
@param List<ReplicatedVolume> volumes
@param List<StorageServer> moveTargets
@param boolean mayRepair
@if(mayRepair)
  <datalist id="servers">
    @for(StorageServer server : moveTargets)
      <option value="${server.id()}"></option>
    @endfor
  </datalist>
@endif
@template.part.table("Volumes", "Volume, Bucket, #Size, #Garbage, Replicas, -Actions", volumes.isEmpty(), "No matching volumes.", rows = @`
  @for(ReplicatedVolume volume : volumes)
    !{String id = String.valueOf(volume.id().value()); String first = volume.replicas().getFirst().server().id();}
    <tr>
      <th scope="row">${id}</th>
      <td>${volume.collection().text().isEmpty() ? "–" : volume.collection().text()}</td>
      <td class="number">@template.part.size(volume.replicas().getFirst().bytes())</td>
      <td class="number">${Math.round(100 * VolumesPage.garbage(volume.replicas()))}%</td>
      <td>
        @for(VolumeReplica replica : volume.replicas())
          <span class="chip">${replica.server().id()} @if(replica.readOnly())@template.part.status(Status.warning("Read-only"))@endif</span>
        @endfor
        @if(volume.missingReplicas() > 0)
          @template.part.status(Status.bad(volume.missingReplicas() + " missing"))
        @endif
      </td>
      <td>
        @if(mayRepair)
          <details class="menu">
            <summary>Actions</summary>
            @template.part.job("vacuum", "Vacuum", "volume", id)
            @template.part.job("scrub", "Scrub", "volume", id)
            @template.part.job("readonly", "Mark read-only", "volume", id, "server", first)
            @template.part.job("writable", "Mark writable", "volume", id, "server", first)
            <form method="post" action="run" class="line">
              @template.part.hidden("volume", id, "server", first)
              <input name="target" list="servers" required placeholder="Target server" aria-label="Move volume ${id} from ${first} to" spellcheck="false">
              <button name="action" value="move">Move</button>
            </form>
          </details>
        @endif
      </td>
    </tr>
  @endfor
`)
