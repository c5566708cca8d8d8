// Checks pages in a light desktop view and a dark phone view, and runs axe-core on them.
import { readFileSync } from 'node:fs';
import { createRequire } from 'node:module';
import { join } from 'node:path';

const axe = readFileSync(createRequire(import.meta.url).resolve('axe-core/axe.min.js'), 'utf8');
const VIEWS = [['light', 1400], ['dark', 400]];

/** @returns a function that checks a page, appends its findings to problems, and saves a screenshot of each view */
export async function looker(browser, state, origin, screenshots, problems) {
  const views = await Promise.all(VIEWS.map(async ([colorScheme, width]) => {
    const context = await browser.newContext({ storageState: state, colorScheme, viewport: { width, height: 900 } });
    const page = await context.newPage();
    const view = { colorScheme, width, page, name: '' };
    page.on('console', message => { if (message.type() === 'error') problems.push(`${view.name}: ${message.text()}`); });
    page.on('pageerror', failure => problems.push(`${view.name}: ${failure}`));
    return view;
  }));
  return async (address, name) => {
    for (const view of views) {
      const { page, colorScheme, width } = view;
      view.name = `${name} ${colorScheme} ${width}`;
      const response = await page.goto(`${origin}/${address}`);
      if (response.status() !== 200) problems.push(`${view.name}: status ${response.status()}`);
      if (await page.locator('.plot').count()) await page.locator('.plot canvas').first().waitFor();
      await page.screenshot({ path: join(screenshots, `${name}-${width}-${colorScheme}.png`), fullPage: true });
      const wide = await page.evaluate(() => document.documentElement.scrollWidth - document.documentElement.clientWidth);
      if (wide > 0) problems.push(`${view.name}: ${wide} pixels too wide`);
      const isClipped = await page.evaluate(() => [...document.querySelectorAll('.table-scroll')].some(
        each => each.checkVisibility() && each.scrollWidth > each.clientWidth + 1));
      if (isClipped) {
        problems.push(`${view.name}: a table is clipped`);
      }
      await page.evaluate(axe);
      for (const found of (await page.evaluate(() => window.axe.run())).violations) {
        problems.push(`${view.name}: ${found.id}: ${found.nodes.map(node => node.html.slice(0, 120)).slice(0, 3).join(' | ')}`);
      }
    }
  };
}
