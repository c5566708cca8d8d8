@import dev.kelpfs.rpc.ProcessFlags
@import java.util.List
@param String name
@param List<ProcessFlags.Value> flags
@param String emptyText
@template.part.table(name, "Flag, Value, Source, Default", flags.isEmpty(), emptyText, rows = @`
  @for(ProcessFlags.Value flag : flags)
    <tr><th scope="row"><code>-${flag.name()}</code></th><td class="wrap">${flag.value()}</td><td>${flag.origin()}</td><td class="wrap">${flag.usual()}</td></tr>
  @endfor
`)
