// What all screens share: signing in, navigation, controls and formats.
import assert from "node:assert/strict";
import { address, inspect, proxy } from "./browser.mjs";
import { controls } from "./controls.mjs";
import { link, open, page, press, screensOf, see } from "./steps.mjs";

export default {
  controls,

  async empty() {
    await page.goto(address.origin);
    await page.getByLabel("Token").fill("wrong");
    await press("Sign in");
    await see("does not know this token");
    await inspect(page, "sign-in");
    await page.getByLabel("Token").fill(` ${address.hash.split("=")[1]} `);
    await press("Sign in");
    for (const [screen, advice] of [["Now", "no task has run yet"], ["Jobs", "No jobs yet"], ["Tasks", "No task runs or waits"]]) {
      await open(screen);
      await see(advice);
      await inspect(page, `empty-${screen}`);
    }
    await link("Run a function").click();
    await page.locator("select:has-text('Shop.checkout')").selectOption({ label: "Shop.checkout(order)" });
    await page.getByLabel("order (int)").fill("five");
    await press("Run");
    await see("the arguments do not fit");
    await inspect(page, "submit");
    await page.getByLabel("order (int)").fill("5");
    await press("Run");
    await see('"parcel-5"');
    await see("order 5 is paid");
  },

  async everywhere() {
    const base = await proxy("/ops/hypha/");
    const foreign = [];
    page.on("request", (request) => request.url().startsWith(base) || foreign.push(request.url()));
    const policy = (await page.goto(base + address.hash)).headers()["content-security-policy"];
    assert.ok(policy.startsWith("default-src 'none'") && !policy.includes("unsafe"), policy);
    // No worker of the shop is broken, so one is made to look avoided.
    await page.route("**/api/v1/nodes", async (route) => {
      const json = await (await route.fetch()).json();
      json.nodes[0].avoidedBy = [{ caller: "shop", function: "a.Shop.charge", reason: "the last one: <img src=x>" }];
      await route.fulfill({ json });
    });
    const screens = {
      now: [() => open("Now"), "Shop.charge fails"],
      failed: [() => link("Shop.charge fails").click(), "the latest first"],
      retried: [() => link("order-7").click(), "Attempt 2"],
      tasks: [() => page.keyboard.press("2"), "All 297 of Shop.inventory"],
      task: [() => page.getByRole("table", { name: "Shop.checkout" }).getByText("order-1").click(), "Deepest running child"],
      nodes: [() => open("Nodes"), "Avoided nodes"],
      "failed-on-node": [() => page.getByRole("table", { name: "Failures by node" }).getByText("Shop.charge").first().click(), "was declined"],
      jobs: [() => open("Jobs"), "Submit a job"],
      coordination: [() => open("Coordination"), "shop/<b>stock</b>"],
      dev: [() => open("Dev cluster"), "Kill worker-1"],
    };
    for (const [colorScheme, width] of [["light", 1280], ["dark", 375]]) {
      await page.emulateMedia({ colorScheme });
      await page.setViewportSize({ width, height: 800 });
      for (const [name, [reach, text]] of Object.entries(screens)) {
        await reach();
        await see(text);
        await inspect(page, `${colorScheme}-${name}`);
      }
    }
    await press("Menu");
    await page.getByRole("navigation").waitFor();
    assert.deepEqual(await screensOf("Work"), ["Tasks", "Jobs", "Plans", "Durable calls"]);
    assert.deepEqual(await screensOf("Cluster"), ["Nodes", "Code and values", "Processes", "Ledgers", "SQL", "Dev cluster", "Alerts", "Coordination"]);
    assert.equal(await page.getByRole("group", { name: "Data" }).count(), 0, "an empty group is not shown");
    await inspect(page, "menu");
    await press("Menu");
    await open("Tasks");
    await page.getByLabel("Name of the call").fill('& "MÄRZ');
    await see(/^1 task$/);
    await link('<img src=x> & "März"').click();
    await press("Cancel");
    await see("It was cancelled");
    assert.equal(await page.locator("main img").count(), 0);
    assert.deepEqual(foreign, []);
    await page.unrouteAll({ behavior: "ignoreErrors" });
  },

  /** An hour of updates, each as soon as the one before has ended. */
  async heap() {
    await page.addInitScript((every) => {
      const { fetch } = window;
      const answers = new Map();
      const reading = [];
      let round = 0;
      // To save time, only some updates ask the server, and the others parse its last answer again.
      window.fetch = (url, options) => {
        const isDue = round % every === 0 && !String(url).includes("/connections"); // that route measures for a second
        if (isDue || !answers.has(url)) answers.set(url, fetch(url, { headers: options.headers }).then((it) => it.text()));
        reading.push(answers.get(url));
        return Promise.resolve({ ok: true, text: () => answers.get(url) });
      };
      window.setInterval = (refresh) => {
        window.update = async (times) => {
          for (let i = 0; i < times; i++, round++) {
            refresh();
            await Promise.all(reading.splice(0));
            await scheduler.postTask(() => {});
          }
        };
      };
    }, Number(process.env.ASK_EVERY ?? 20));
    await page.goto(address.href);
    const tab = await page.context().newCDPSession(page);
    async function heapAfter(updates) {
      for (const screen of ["Tasks", "Nodes", "Now"]) {
        await open(screen);
        await page.evaluate((times) => update(times), updates / 3);
      }
      await see("Needs attention");
      await tab.send("HeapProfiler.collectGarbage");
      return (await tab.send("Runtime.getHeapUsage")).usedSize;
    }
    const before = await heapAfter(60);
    const growth = ((await heapAfter(3600)) - before) / 1e6;
    console.log(`growth of the heap after 3,600 updates: ${growth.toFixed(1)} MB`);
    assert.ok(growth < 10);
  },
};
