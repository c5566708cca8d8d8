// Draws the page's charts with uPlot, using the theme colors.
let library;
const drawn = new Map();

function load() {
  library ??= new Promise((done, failed) => {
    const style = document.createElement('link');
    style.rel = 'stylesheet';
    style.href = 'uplot.css';
    const script = document.createElement('script');
    script.src = 'uplot.js';
    script.onload = () => done(window.uPlot);
    script.onerror = failed;
    document.head.append(style, script);
  });
  return library;
}

const numbers = text => text.split(',').map(value => value === '' ? null : Number(value));

export async function draw(root) {
  const uPlot = await load();
  for (const [container, chart] of drawn) {
    if (!container.isConnected) { chart.destroy(); drawn.delete(container); }
  }
  for (const container of root.querySelectorAll('.plot')) {
    if (drawn.has(container)) continue;
    const style = getComputedStyle(document.body);
    const color = name => {
      // light-dark() resolves only when applied to an element, so read the color from a temporary one.
      const probe = document.createElement('i');
      probe.style.color = `var(${name})`;
      document.body.append(probe);
      const value = getComputedStyle(probe).color;
      probe.remove();
      return value;
    };
    const [muted, grid] = [color('--muted'), color('--line')];
    const colors = [color('--accent'), color('--warning'), color('--bad')];
    const names = container.dataset.names.split(',');
    const times = numbers(container.dataset.times);
    const clock = times.at(-1) - times[0] < 600 ? 'medium' : 'short';
    const axis = { stroke: muted, grid: { stroke: grid, width: 1 }, ticks: { show: false }, font: `12px ${style.fontFamily}` };
    const size = () => ({ width: Math.max(200, container.clientWidth), height: 180 });
    const chart = new uPlot({
      ...size(),
      // Leave space for the last time label.
      padding: [8, 36, 0, 0],
      cursor: { y: false, points: { size: 6 } },
      scales: { y: { range: (plot, low, high) => [0, Math.max(1, high * 1.1)] } },
      axes: [{ ...axis, space: 90, size: 30, values: (plot, ticks) => ticks.map(tick => new Date(tick * 1000).toLocaleTimeString(undefined, { timeStyle: clock })) },
        { ...axis, size: 46 }],
      series: [{ label: 'time', value: (plot, at) => at == null ? '–' : new Date(at * 1000).toLocaleTimeString() },
        ...names.map((name, index) => ({
          label: name, stroke: colors[index], width: 2, points: { show: false }, fill: index === 0 ? `color-mix(in srgb, ${colors[0]} 12%, transparent)` : undefined,
          // Away from the pointer, the legend shows the latest value.
          value: (plot, value, series, at) => (at == null ? plot.data[series].at(-1) : value)?.toLocaleString(undefined, { maximumFractionDigits: 1 }) ?? '–',
        }))],
    }, [times, ...names.map((name, index) => numbers(container.dataset[`line${index}`]))], container);
    drawn.set(container, chart);
    new ResizeObserver(() => { if (container.isConnected) chart.setSize(size()); }).observe(container);
  }
}

/** The canvas does not pick up theme changes automatically. */
export function redraw() {
  for (const [container, chart] of drawn) { chart.destroy(); drawn.delete(container); }
  draw(document);
}

matchMedia('(prefers-color-scheme: dark)').addEventListener('change', redraw);
