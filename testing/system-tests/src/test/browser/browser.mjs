// Chromium, and what all scenarios check in it.
import assert from "node:assert/strict";
import { once } from "node:events";
import { readFileSync } from "node:fs";
import http from "node:http";
import { chromium } from "playwright-core";

export const address = new URL(process.env.CONSOLE);

const AXE = readFileSync(new URL(import.meta.resolve("axe-core/axe.min.js")), "utf8");

// Each window would load two pages for its address bar, and start a spare process.
// The option replaces Playwright's, so it repeats what matters of that.
const DISABLED = "WebUIOmniboxPopup,WebUIOmniboxAimPopup,SpareRendererForSitePerProcess,"
  + "AimEnabled,PaintHolding,DestroyProfileOnBrowserClose,LensOverlay,OptimizationHints";

/** Runs a scenario in a new browser. */
export const inBrowser = (scenario) => withBrowser((browser) => inNewPage(browser, scenario));

/** Starts a browser, and closes it after an action. */
export async function withBrowser(action) {
  const browser = await chromium.launch({
    executablePath: process.env.CHROMIUM,
    args: ["--disable-gpu", "--disable-quic", "--no-proxy-server", "--host-resolver-rules=MAP * ~NOTFOUND, EXCLUDE 127.0.0.1",
      `--disable-features=${DISABLED}`],
  });
  try {
    await action(browser);
  } finally {
    await browser.close();
  }
}

/** Runs a scenario with a profile of its own. It fails if the page throws, or breaks its security policy. */
export async function inNewPage(browser, scenario) {
  const page = await browser.newPage({ viewport: { width: 1280, height: 800 } });
  const faults = [];
  page.setDefaultTimeout(90_000);
  page.on("pageerror", (error) => faults.push(error.stack));
  page.on("console", (message) => /Content.Security.Policy/i.test(message.text()) && faults.push(message.text()));
  page.on("dialog", (dialog) => dialog.accept());
  try {
    await scenario(page);
    assert.deepEqual(faults, []);
  } catch (failure) {
    console.error(faults, page.url(), (await page.innerText("body")).slice(0, 3000));
    throw failure;
  } finally {
    await page.close();
  }
}

/** Checks that a screen is accessible and fits its window, and takes a picture of it. */
export async function inspect(page, name) {
  await page.waitForFunction(() => !document.querySelector("progress[aria-label=Loading]"));
  await page.screenshot({ path: `target/screens/${name}.png`, fullPage: true });
  if (!(await page.evaluate(() => "axe" in window))) await page.evaluate(AXE);
  const violations = await page.evaluate(async () => (await axe.run({ resultTypes: ["violations"] })).violations);
  const serious = violations.filter((it) => ["serious", "critical"].includes(it.impact));
  assert.deepEqual(serious.map((it) => `${name}: ${it.id}: ${it.nodes[0].html}`), []);
  assert.ok(await page.evaluate(() => document.documentElement.scrollWidth <= innerWidth), `${name} is too wide`);
}

/** Presses Tab until a link has the focus, and then Enter. */
export async function followByKeys(page, link) {
  for (let presses = 0; !(await link.evaluate((it) => it === document.activeElement)); presses++) {
    assert.ok(presses < 30, `the keyboard does not reach ${link}`);
    await page.keyboard.press("Tab");
  }
  await page.keyboard.press("Enter");
}

/** Serves the console below a path, and returns that address. headers replace those of each request. */
export async function proxy(path, headers = {}) {
  const server = http.createServer((request, response) => {
    if (!request.url.startsWith(path)) return response.writeHead(404).end();
    const options = { method: request.method, headers: { ...request.headers, ...headers } };
    const onward = http.request(`${address.origin}/${request.url.slice(path.length)}`, options, (answer) =>
      answer.pipe(response.writeHead(answer.statusCode, answer.headers)));
    request.pipe(onward.on("error", () => response.destroy()));
  });
  await once(server.listen(0, "127.0.0.1").unref(), "listening");
  return `http://127.0.0.1:${server.address().port}${path}`;
}

/** Prints how long a step takes. Times depend on the machine, so no scenario asserts them. */
export async function timed(what, step) {
  const begin = performance.now();
  await step();
  console.log(`${what}: ${Math.round(performance.now() - begin)} ms`);
}
