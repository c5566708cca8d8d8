// Draws the charts of a page with uPlot, in the colours of the page.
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
  for (const [place, chart] of drawn) {
    if (!place.isConnected) { chart.destroy(); drawn.delete(place); }
  }
  for (const place of root.querySelectorAll('.plot')) {
    if (drawn.has(place)) continue;
    const style = getComputedStyle(document.body);
    const colour = name => {
      // light-dark() is resolved only where it is used.
      const probe = document.createElement('i');
      probe.style.color = `var(${name})`;
      document.body.append(probe);
      const value = getComputedStyle(probe).color;
      probe.remove();
      return value;
    };
    const [quiet, grid] = [colour('--quiet'), colour('--line')];
    const colours = [colour('--accent'), colour('--fair'), colour('--bad')];
    const names = place.dataset.names.split(',');
    const times = numbers(place.dataset.times);
    const clock = times.at(-1) - times[0] < 600 ? 'medium' : 'short';
    const axis = { stroke: quiet, grid: { stroke: grid, width: 1 }, ticks: { show: false }, font: `12px ${style.fontFamily}` };
    const size = () => ({ width: Math.max(200, place.clientWidth), height: 180 });
    const chart = new uPlot({
      ...size(),
      // Leave space for the last time label.
      padding: [8, 36, 0, 0],
      cursor: { y: false, points: { size: 6 } },
      scales: { y: { range: (plot, low, high) => [0, Math.max(1, high * 1.1)] } },
      axes: [{ ...axis, space: 90, size: 30, values: (plot, marks) => marks.map(mark => new Date(mark * 1000).toLocaleTimeString(undefined, { timeStyle: clock })) },
        { ...axis, size: 46 }],
      series: [{ label: 'time', value: (plot, at) => at == null ? '–' : new Date(at * 1000).toLocaleTimeString() },
        ...names.map((name, index) => ({
          label: name, stroke: colours[index], width: 2, points: { show: false }, fill: index === 0 ? `color-mix(in srgb, ${colours[0]} 12%, transparent)` : undefined,
          value: (plot, value) => value == null ? '–' : value.toLocaleString(undefined, { maximumFractionDigits: 1 }),
        }))],
    }, [times, ...names.map((name, index) => numbers(place.dataset[`line${index}`]))], place);
    drawn.set(place, chart);
    new ResizeObserver(() => { if (place.isConnected) chart.setSize(size()); }).observe(place);
  }
}

/** The canvas does not pick up theme changes automatically. */
export function redraw() {
  for (const [place, chart] of drawn) { chart.destroy(); drawn.delete(place); }
  draw(document);
}

matchMedia('(prefers-color-scheme: dark)').addEventListener('change', redraw);
