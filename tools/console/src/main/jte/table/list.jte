@import dev.kelpfs.console.page.Icon
@import dev.kelpfs.console.page.PageLinks
@import dev.kelpfs.tables.TableEntry
@import dev.kelpfs.tables.TableKind
@import java.util.List
@import java.util.Map
@param List<String> buckets
@param String bucket
@param List<String> namespaces
@param String namespace
@param List<TableEntry> tables
@param String next
@param Map<String, String> snippets
@if(buckets.isEmpty())
  <section class="card">
    @template.part.empty(Icon.TABLE, "No table buckets yet. To store Iceberg tables, create one with s3tables.bucket -create in weed shell.")
  </section>
@else
  <nav class="tabs" aria-label="Table buckets">
    <ul>
      @for(String each : buckets)
        @template.part.tab(each, PageLinks.to("tables", "bucket", each), each.equals(bucket))
      @endfor
    </ul>
  </nav>
  <section class="card">
    @if(!namespaces.isEmpty())
      <form method="get" action="tables" class="line">
        <input type="hidden" name="bucket" value="${bucket}">
        <select name="namespace" aria-label="Namespace">
          @for(String each : namespaces)
            <option selected="${each.equals(namespace)}">${each}</option>
          @endfor
        </select>
        <button>Show namespace</button>
      </form>
    @endif
    @template.part.table("Tables", "Name, Type, #Version", tables.isEmpty(), "No tables yet. Connect an engine to create one.", rows = @`
      @for(TableEntry table : tables)
        <tr>
          <th scope="row">
            @if(table.kind() == TableKind.TABLE)
              <a class="entry" href="${PageLinks.to("table", "bucket", bucket, "namespace", namespace, "name", table.name())}">@template.part.icon(Icon.TABLE)${table.name()}</a>
            @else
              ${table.name()}
            @endif
          </th>
          <td>${table.kind().toString()}</td>
          <td class="number">${table.version()}</td>
        </tr>
      @endfor
    `)
    @template.part.more(!next.isEmpty(), PageLinks.to("tables", "bucket", bucket, "namespace", namespace, "after", next))
  </section>
  @if(snippets.isEmpty())
    <p>The S3 gateway runs without the Iceberg catalog. Set <code>-s3.port.iceberg</code> to a free port to connect engines.</p>
  @endif
  <div class="columns">
    @for(Map.Entry<String, String> snippet : snippets.entrySet())
      <section class="card snippet">
        <h2>${snippet.getKey()}</h2>
        <pre tabindex="0" aria-label="${snippet.getKey()}" data-copy>${snippet.getValue()}</pre>
        <button type="button" aria-label="Copy ${snippet.getKey()}" data-copy-button hidden>@template.part.icon(Icon.COPY)Copy</button>
      </section>
    @endfor
  </div>
@endif
