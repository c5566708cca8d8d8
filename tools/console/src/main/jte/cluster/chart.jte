@import dev.kelpfs.console.cluster.Chart
@import dev.kelpfs.console.cluster.History
@import dev.kelpfs.console.page.Icon
@import java.time.Instant
@param Chart chart
<figure class="chart">
  <figcaption>${chart.title()}</figcaption>
  @if(chart.rows().size() < 2)
    @template.part.empty(Icon.PULSE, "No data yet. Check back in 30 seconds.")
  @else
    <div class="plot" role="img" aria-label="${chart.summary()}" data-times="${chart.times()}" data-names="${chart.names()}"
      data-step="${chart.stepSeconds()}" data-line0="${chart.values(0)}" data-line1="${chart.values(1)}" data-line2="${chart.values(2)}"></div>
    <details>
      <summary>View as table</summary>
      @template.part.table(chart.title() + " table", "Time, #" + chart.names().replace(",", ", #"), false, "", rows = @`
        @for(History.HistoryRow row : chart.tableRows())
          <tr>
            <th scope="row">@template.part.time(Instant.ofEpochSecond(row.epochSecond()))</th>
            @for(Chart.Line line : chart.lines())
              <td class="number">${Chart.number(row.get(line.metric()))}</td>
            @endfor
          </tr>
        @endfor
      `)
    </details>
  @endif
</figure>
