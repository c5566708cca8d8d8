@import dev.kelpfs.console.cluster.VolumesPage
@import dev.kelpfs.repair.cluster.DiskShards
@import java.util.List
@param List<VolumesPage.Shards> volumes
@template.part.table("Volumes", "Volume, Bucket, #Size, #Shards, Shards by server", volumes.isEmpty(), "No matching volumes.", rows = @`
  @for(VolumesPage.Shards volume : volumes)
    <tr>
      <th scope="row">${volume.id()}</th>
      <td>${volume.bucket().isEmpty() ? "–" : volume.bucket()}</td>
      <td class="number">@template.part.size(volume.bytes())</td>
      <td class="number">${volume.distinctShards()}</td>
      <td>
        @for(DiskShards disk : volume.disks())
          <span class="chip">${disk.server().id()} <span class="muted">@for(int number : disk.numbers())${number} @endfor</span></span>
        @endfor
      </td>
    </tr>
  @endfor
`)
