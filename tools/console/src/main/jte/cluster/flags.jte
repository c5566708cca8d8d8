@import dev.kelpfs.admin.ServerFlags
@import dev.kelpfs.console.page.Icon
@import dev.kelpfs.rpc.ProcessFlags
@import java.util.List
@param ServerFlags server
@param List<ProcessFlags.Value> changed
@param List<ProcessFlags.Value> others
@template.part.breadcrumb("Servers", "servers")
<section class="card">
  @if(!server.error().isEmpty())
    @template.part.empty(Icon.ALERT, "Flags are unavailable: " + server.error() + ".")
  @else
    @if(server.command().isEmpty())
      <p>Embedded in another application.</p>
    @else
      <p>Started with <code>weed ${server.command()}</code>, version ${server.version()}.</p>
    @endif
    @template.cluster.flagTable("Non-default flags", changed, "All flags are at their default values.")
    <details class="menu foot">
      <summary>Flags at default values (${others.size()})</summary>
      @template.cluster.flagTable("Flags at default values", others, "None.")
    </details>
  @endif
</section>
