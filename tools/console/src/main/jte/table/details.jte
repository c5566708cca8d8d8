@import dev.kelpfs.console.page.PageLinks
@import dev.kelpfs.console.table.TableSummary
@import dev.kelpfs.tables.TableEntry
@param TableEntry table
@param TableSummary summary
!{String bucket = table.id().bucket();}
!{String namespace = table.id().namespace().toString();}
@template.part.breadcrumb(bucket, PageLinks.to("tables", "bucket", bucket), namespace, PageLinks.to("tables", "bucket", bucket, "namespace", namespace))
@if(!summary.location().isEmpty())
  <section class="card">
    <dl class="properties">
      <dt>Location</dt><dd>${summary.location()}</dd>
      <dt>Metadata file</dt><dd>${table.metadataLocation()}</dd>
      <dt>Format version</dt><dd>${summary.formatVersion()}</dd>
      <dt>Snapshots</dt><dd>${summary.snapshotCount()}</dd>
    </dl>
  </section>
@endif
<section class="card">
  <h2>Schema</h2>
  @template.part.table("Schema", "Column, Type, Required", summary.columns().isEmpty(), "The table has no schema yet.", rows = @`
    @for(TableSummary.Column column : summary.columns())
      <tr><th scope="row">${column.name()}</th><td>${column.type()}</td><td>${column.isRequired() ? "yes" : "no"}</td></tr>
    @endfor
  `)
</section>
<section class="card">
  <h2>Latest snapshots</h2>
  @template.part.table("Latest snapshots", "Snapshot, Time (UTC), Operation, #Rows, #Data files", summary.snapshots().isEmpty(), "No snapshots yet.", rows = @`
    @for(TableSummary.Version snapshot : summary.snapshots())
      <tr>
        <th scope="row">${snapshot.id()}${snapshot.isCurrent() ? " (current)" : ""}</th>
        <td>@template.part.time(snapshot.time())</td>
        <td>${snapshot.operation()}</td>
        <td class="number">${snapshot.rows()}</td>
        <td class="number">${snapshot.files()}</td>
      </tr>
    @endfor
  `)
</section>
