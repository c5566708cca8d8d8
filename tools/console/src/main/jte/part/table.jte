@import dev.kelpfs.console.page.Icon
@import gg.jte.Content
@param String name
@param String columns
@param boolean isEmpty
@param String emptyText
@param Content rows
<%-- Columns are separated by commas. "#Size" is a numeric column, and "-Actions" has a hidden header. --%>
@if(isEmpty)
  @template.part.empty(Icon.TRAY, emptyText)
@else
  <div class="table-scroll" tabindex="0" role="region" aria-label="${name}">
    <table>
      <thead>
        <tr>
          @for(String column : columns.split(", "))
            @if(column.startsWith("#"))
              <th scope="col" class="number">${column.substring(1)}</th>
            @elseif(column.startsWith("-"))
              <td><span class="visually-hidden">${column.substring(1)}</span></td>
            @else
              <th scope="col">${column}</th>
            @endif
          @endfor
        </tr>
      </thead>
      <tbody>${rows}</tbody>
    </table>
  </div>
@endif
