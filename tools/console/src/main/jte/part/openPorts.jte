@import dev.kelpfs.console.page.Icon
@import java.util.List
@param List<String> interfaces
@if(!interfaces.isEmpty())
  <section class="health warning">
    @template.part.icon(Icon.UNLOCKED)
    <h2>Buckets can be accessed without a key</h2>
    <p>S3 permissions do not apply on ${String.join(", ", interfaces).replaceFirst(", ([^,]*)\\z", " and $1")}. Any client that can connect there can read or delete objects.</p>
    <p>With <code>weed mini</code>, create an <a href="keys">access key</a> or start it with <code>-protect=on</code>.
      Otherwise, set the signing keys and <code>guard.require_token</code> in <code>security.toml</code>.</p>
  </section>
@endif
